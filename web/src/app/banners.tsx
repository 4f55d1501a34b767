import { useState } from "react";
import { appStrings } from "strings/app";
import { client } from "../core/start";
import { Slot } from "../features/slots/slots";
import { Button } from "../ui/button";
import { LiveRegion } from "../ui/live-region";
import { useStrings } from "../ui/strings";
import { useValue } from "../ui/value";

/** Status banners above the messages: no connection, an update, no storage. */
export function Banners() {
  const t = useStrings(appStrings);
  const connection = useValue(() => client.connection.get().state, []);
  const upgrade = useValue(() => client.upgrade.get(), []);
  const remembers = useValue(() => client.hasStorage.get(), []);
  const [isDismissed, setDismissed] = useState(false);
  return (
    <LiveRegion>
      {connection === "connecting" && (
        <p className="updating">
          <span>{t.updating}</span>
        </p>
      )}
      {connection === "offline" && (
        <p className="strip">
          <b>{t.offline}</b> {t.offlineHint}
        </p>
      )}
      {connection === "reconnecting" && (
        <div className="strip">
          <p>
            <b>{t.away}</b> {t.awayHint}
          </p>
          <Button kind="quiet" onClick={() => client.wake()}>
            {t.now}
          </Button>
        </div>
      )}
      {connection === "queued" && (
        <p className="strip">
          <b>{t.busy}</b> {t.awayHint}
        </p>
      )}
      {upgrade && (
        <div className="strip">
          <p>
            <b>{t.newer}</b> {t.newerHint}
          </p>
          <Button kind="quiet" onClick={upgrade}>
            {t.update}
          </Button>
        </div>
      )}
      {!remembers && !isDismissed && (
        <div className="strip">
          <p>
            <b>{t.forgets}</b> {t.forgetsHint}
          </p>
          <Button kind="quiet" onClick={() => setDismissed(true)}>
            {t.fine}
          </Button>
        </div>
      )}
      <Slot name="strip" props={{}} />
    </LiveRegion>
  );
}
