import { useState } from "react";
import { appWords } from "words/app";
import { client } from "../core/start";
import { Slot } from "../features/slots/slots";
import { Button } from "../ui/button";
import { Said } from "../ui/live-region";
import { useWords } from "../ui/strings";
import { useValue } from "../ui/value";

/** Lines above the messages that say how things stand: no connection, a newer version, a browser that keeps nothing. */
export function Strips() {
  const words = useWords(appWords);
  const line = useValue(() => client.line.get().state, []);
  const upgrade = useValue(() => client.upgrade.get(), []);
  const remembers = useValue(() => client.remembers.get(), []);
  const [isFine, setFine] = useState(false);
  return (
    <Said>
      {line === "offline" && (
        <p className="strip">
          <b>{words.offline}</b> {words.offlineHint}
        </p>
      )}
      {line === "away" && (
        <div className="strip">
          <p>
            <b>{words.away}</b> {words.awayHint}
          </p>
          <Button kind="quiet" onClick={() => client.wake()}>
            {words.now}
          </Button>
        </div>
      )}
      {upgrade && (
        <div className="strip">
          <p>
            <b>{words.newer}</b> {words.newerHint}
          </p>
          <Button kind="quiet" onClick={upgrade}>
            {words.update}
          </Button>
        </div>
      )}
      {!remembers && !isFine && (
        <div className="strip">
          <p>
            <b>{words.forgets}</b> {words.forgetsHint}
          </p>
          <Button kind="quiet" onClick={() => setFine(true)}>
            {words.fine}
          </Button>
        </div>
      )}
      <Slot name="strip" props={{}} />
    </Said>
  );
}
