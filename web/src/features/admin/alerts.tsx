import { adminAlertsStrings } from "strings/adminAlerts";
import type { Alert } from "../../core/api/routes.generated";
import { formatRelative, now } from "../../core/i18n/times";
import { Cell } from "../../core/reactive";
import { serverStatus } from "../../core/server-status";
import { IconButton } from "../../ui/button";
import { HelpLink } from "../../ui/help";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { alertHelp } from "./help";

const none: readonly Alert[] = [];

const useAlerts = () => useValue(() => serverStatus().data?.alerts ?? none, []);

/** The banner stays closed until an alert is new or worse, or until the next visit. */
const dismissed = new Cell<readonly string[]>([]);
const versionOf = ({ id, level }: Alert) => id + level;

/** Tells administrators that the server has a problem. */
export function AlertBanner() {
  const t = useStrings(adminAlertsStrings);
  const alerts = useAlerts();
  const closed = useValue(() => dismissed.get(), []);
  if (alerts.every((alert) => closed.includes(versionOf(alert)))) return null;
  return (
    <div className="strip admin-alert-strip">
      <p>
        <b>{t.banner(alerts.length)}</b> <span lang="en">{alerts.map(({ title }) => title).join(", ")}</span>
      </p>
      <Link className="button quiet" to="/admin/overview">
        {t.details}
      </Link>
      <IconButton icon="close" label={t.dismiss} onClick={() => dismissed.set(alerts.map(versionOf))} />
    </div>
  );
}

/** The open alerts with their remedies. The server words them, in English. */
export function AlertList() {
  const t = useStrings(adminAlertsStrings);
  const alerts = useAlerts();
  if (alerts.length === 0) return null;
  return (
    <section>
      <h2>{t.alerts}</h2>
      <ul className="admin-alerts">
        {alerts.map((alert) => (
          <AlertRow key={alert.id} alert={alert} />
        ))}
      </ul>
    </section>
  );
}

function AlertRow({ alert }: { alert: Alert }) {
  const t = useStrings(adminAlertsStrings);
  const age = useValue(() => formatRelative(Math.min(Date.parse(alert.created_at), now.get())), [alert]);
  // A remedy has its commands between backticks.
  const remedy = alert.remedy.split("`").map((part, index) => (index % 2 ? <code key={part}>{part}</code> : part));
  return (
    <li>
      <p className="admin-alert-title">
        <b lang="en">{alert.title}</b>
        <small>
          {alert.level === "problem" ? t.problem : t.warning} · {age}
        </small>
      </p>
      <p lang="en">{alert.text.charAt(0).toUpperCase() + alert.text.slice(1)}</p>
      <p lang="en">{remedy}</p>
      <HelpLink to={alertHelp(alert.title)} />
    </li>
  );
}
