import { pluginStrings } from "strings/plugin";
import { serverMessage } from "../../core/i18n/server-message";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { ErrorText } from "../../ui/attempt";
import { Button } from "../../ui/button";
import { ConfirmButton } from "../../ui/confirm-button";
import { CopyField } from "../../ui/copy-field";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";

/** The secret address at which a plugin takes requests from other services. */
export function IncomingAddress({ guild, plugin }: { guild: Id; plugin: string }) {
  const t = useStrings(pluginStrings);
  const key = `plugins/${guild}/address/${plugin}`;
  const path = `/guilds/${guild}/plugins/${plugin}/address` as const;
  const { data, error } = useValue(
    () => client.queries.get(key, (signal) => client.api.get(path, {}, signal), 0),
    [key, path],
  );
  const reset = () => tryOrToast(t.notSaved, async () => client.queries.set(key, await client.api.post(path)));
  return (
    <section>
      <h2>{t.incoming}</h2>
      <p>{t.incomingText}</p>
      <ErrorText text={error ? serverMessage(t.notLoaded, error) : undefined} />
      {data?.url && <CopyField label={t.address} value={data.url} />}
      {data && (
        <div className="start-line">
          {data.url ? (
            <ConfirmButton icon="retry" label={t.resetAddress} title={t.resetTitle} danger onConfirm={reset}>
              <p>{t.resetText}</p>
            </ConfirmButton>
          ) : (
            <Button onClick={reset}>{t.createAddress}</Button>
          )}
        </div>
      )}
    </section>
  );
}
