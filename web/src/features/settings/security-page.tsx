import { useState } from "react";
import { securityWords } from "words/security";
import { settingsWords } from "words/settings";
import { reason } from "../../core/i18n/error-messages";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { WithPassword } from "./password-dialog";
import { type Security, sendVerification, useMethods, useSecurity } from "./security";
import { TwoStep } from "./two-factor";

/** The second factor, and the other ways in that this server offers. */
export function SecurityPage() {
  const { loadFailed } = useWords(settingsWords);
  const { data, error } = useSecurity();
  const methods = useMethods();
  return (
    <div className="sheet">
      {error && !data && <p role="alert">{`${loadFailed}: ${reason(error)}`}</p>}
      {data && <TwoStep security={data} />}
      {data && methods?.email && <Recovery isVerified={data.email_verified} />}
      {data && methods?.oidc && <Provider name={methods.oidc} security={data} />}
    </div>
  );
}

function Recovery({ isVerified }: { isVerified: boolean }) {
  const words = useWords(securityWords);
  const email = useValue(() => client.store.me.get()?.email, []);
  return (
    <section>
      <h2>{words.recovery}</h2>
      <p>{email ? (isVerified ? words.verified : words.unverified)(email) : words.noEmail}</p>
      {email && !isVerified && (
        <div className="start-line">
          <Button kind="plain" onClick={sendVerification}>
            {words.sendLink}
          </Button>
        </div>
      )}
    </section>
  );
}

function Provider({ name, security }: { name: string; security: Security }) {
  const words = useWords(securityWords);
  const [asks, setAsks] = useState(false);
  const isLinked = security.oidc_linked;
  const label = isLinked ? words.unlink : words.link;
  const run = async (password: string) => {
    if (isLinked) await client.api.post("/users/@me/oidc/unlink", { password });
    else location.assign((await client.api.post<{ url: string }>("/users/@me/oidc/link", { password })).url);
  };
  return (
    <section>
      <h2>{words.provider(name)}</h2>
      <p>{isLinked ? words.linked : words.unlinked}</p>
      {(security.has_password || !isLinked) && (
        <div className="start-line">
          <Button kind="plain" onClick={() => setAsks(true)}>
            {label}
          </Button>
        </div>
      )}
      {asks && <WithPassword title={words.provider(name)} answer={label} run={run} onClose={() => setAsks(false)} />}
    </section>
  );
}
