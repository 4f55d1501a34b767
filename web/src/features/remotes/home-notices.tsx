import { useEffect, useState } from "react";
import { homeRecoveryStrings } from "strings/homeRecovery";
import { remoteStrings } from "strings/remote";
import { hostOf } from "../../core/account/home-links";
import { homeAccount, otherServers } from "../../core/account/remotes";
import { saveSettings } from "../../core/actions";
import { formatDateTime, now } from "../../core/i18n/times";
import { isQuiet } from "../../core/notifications/quiet-hours";
import { playChime } from "../../core/notifications/sound";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { homeUnread } from "./home-unread";

declare module "../../core/model/types" {
  interface Settings {
    readonly hides_password_offer?: boolean;
  }
}

/** The server asks the home for 150 seconds after each request. */
const watchIntervalMs = 60_000;

/** Keeps `homeUnread` current, and shows a call that rings at home. */
export function HomeWatch() {
  const home = useValue(() => otherServers()?.data?.home?.origin, []);
  const isOpen = useValue(() => client.connection.get().state === "open", []);
  const isRinging = useValue(() => homeUnread.get()?.ringing, []);
  useEffect(() => {
    if (!isOpen) return undefined;
    // The next request makes up for a failed one.
    const watch = () => void client.api.post("/users/@me/home/watch").catch(() => {});
    const timer = setInterval(watch, watchIntervalMs);
    watch();
    return () => {
      clearInterval(timer);
      homeUnread.set(undefined);
    };
  }, [isOpen]);
  return home && isRinging ? <HomeRing home={home} /> : null;
}

function HomeRing({ home }: { home: string }) {
  const t = useStrings(remoteStrings);
  const [isHidden, setHidden] = useState(false);
  useEffect(() => {
    const settings = client.store.settings.get();
    const isSilent = settings.status === "dnd" || isQuiet(settings) || !client.notifications.preferences.get().sound;
    const timer = isHidden || isSilent ? undefined : setInterval(playChime, 1500);
    return () => clearInterval(timer);
  }, [isHidden]);
  if (isHidden) return null;
  return (
    <div className="toast home-ring" role="alert">
      <span>{t.ringing(hostOf(home))}</span>
      <a href={home} target="_blank" rel="noreferrer" onClick={() => setHidden(true)}>
        {t.open}
      </a>
      <button type="button" onClick={() => setHidden(true)}>
        {t.dismiss}
      </button>
    </div>
  );
}

/** Offers a password while the home is the only way in, and shows every device that one of them waits to set it. */
export function PasswordBanner() {
  const t = useStrings(homeRecoveryStrings);
  const home = useValue(() => homeAccount()?.data?.home, []);
  const isHidden = useValue(() => client.store.settings.get().hides_password_offer, []);
  const readyAt = Date.parse(home?.recovery?.ready_at ?? "");
  const isReady = useValue(() => readyAt <= now.get(), [readyAt]);
  if (!home || !(home.recovery || (home.only_login && !isHidden))) return null;
  const { recovery } = home;
  const waiting = recovery && (recovery.current ? t.waiting : t.otherWaiting)(formatDateTime(readyAt));
  const cancel = () => tryOrToast(t.failed, () => client.api.delete("/users/@me/home/recovery"));
  return (
    <div className="strip home-strip">
      <p>{waiting ?? t.onlyLogin(hostOf(home.origin))}</p>
      {(!recovery || (recovery.current && isReady)) && (
        <Link className="button quiet" to={routePath({ at: "settings", page: "account" })}>
          {t.addPassword}
        </Link>
      )}
      <Button kind="quiet" onClick={recovery ? cancel : () => saveSettings({ hides_password_offer: true })}>
        {recovery ? t.cancel : t.notNow}
      </Button>
    </div>
  );
}
