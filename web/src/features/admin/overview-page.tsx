import { useState } from "react";
import { adminStrings } from "strings/admin";
import { language } from "../../core/i18n/strings";
import { formatRelative, now } from "../../core/i18n/times";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { TextField } from "../../ui/field";
import { HelpLink } from "../../ui/help";
import { useStrings } from "../../ui/strings";
import { formatBytes } from "../files/size";
import { AlertList } from "./alerts";
import { Duration, formatTimestamp, Query, Row } from "./parts";
import { mutate } from "./requests";

const figures = [
  "people",
  "active_in_day",
  "active_in_month",
  "bots",
  "guilds",
  "messages",
  "files",
  "file_bytes",
  "database_bytes",
  "open_reports",
  "push_subscriptions",
  "nodes",
] as const;

const path = "/admin/announcement";

const formatAge = (time: string) => formatRelative(Math.min(Date.parse(time), now.get()));

/** The server's alerts, totals, version and last backup, and the announcement. */
export function OverviewPage() {
  const t = useStrings(adminStrings);
  const [text, setText] = useState("");
  const [seconds, setSeconds] = useState<number | null>(86_400);
  return (
    <div className="sheet">
      <AlertList />
      <Query path="/admin/statistics">
        {(totals) => (
          <dl className="admin-figures">
            {figures.map((name) => (
              <div key={name}>
                <dt>{t[name]}</dt>
                <dd>
                  {name.endsWith("bytes")
                    ? formatBytes(totals[name] ?? 0)
                    : totals[name]?.toLocaleString(language.get())}
                </dd>
              </div>
            ))}
          </dl>
        )}
      </Query>
      <Query path="/admin/status">
        {({ version, last_backup_at: backup, unreached_media_port: port }) => (
          <ul className="options">
            {port && (
              <Row title={t.mediaPort} facts={[formatAge(port.at), t.mediaPortHint(port.addresses)]}>
                <HelpLink to="/help/troubleshooting.html#calls-do-not-work" />
              </Row>
            )}
            <Row title={t.version} facts={[version]} />
            <Row title={t.lastBackup} facts={backup ? [formatAge(backup), formatTimestamp(backup)] : [t.noBackup]}>
              <HelpLink to="/help/operating/continuous-backup.html" />
            </Row>
          </ul>
        )}
      </Query>
      <section>
        <h2>{t.announcement}</h2>
        <Query path={path}>
          {({ announcement }) =>
            announcement && (
              <ul className="options">
                <Row
                  title={announcement.text}
                  facts={[announcement.expires_at && t.until(formatTimestamp(announcement.expires_at))]}
                >
                  <Button kind="plain" onClick={() => mutate(() => client.api.delete(path))}>
                    {t.takeDown}
                  </Button>
                </Row>
              </ul>
            )
          }
        </Query>
        <TextField
          label={t.announcementText}
          hint={t.announcementHint}
          maxLength={1000}
          value={text}
          onChange={setText}
        />
        <div className="admin-fields">
          <Duration value={seconds} onChange={setSeconds} />
          <Button
            disabled={!text.trim()}
            onClick={() => mutate(() => client.api.put(path, { text, seconds }).then(() => setText("")))}
          >
            {t.announce}
          </Button>
        </div>
      </section>
    </div>
  );
}
