import { settingsWords } from "words/settings";
import { reason } from "../../core/i18n/error-messages";
import { ago } from "../../core/i18n/times";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { useQuery } from "../../ui/query";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { deviceOf } from "./device";

interface Login {
  id: string;
  last_used_at: string;
  client_info: string | null;
  address?: string | null;
  /** The one that asks. */
  current?: boolean;
}

const key = "logins";

/** The devices where the person is logged in, and how to end what should not be. */
export function LoginsPage() {
  const words = useWords(settingsWords);
  const { data, error } = useQuery(key, (signal) =>
    client.api.get<{ user_sessions: Login[] }>("/auth/sessions", {}, signal),
  );
  const logins = [...(data?.user_sessions ?? [])].sort(
    (a, b) => Date.parse(b.last_used_at) - Date.parse(a.last_used_at),
  );
  // Where the server does not say which one asks: it was used just now.
  const own = logins.find(({ current }) => current) ?? logins[0];
  const end = (ids: string[]) =>
    attempt(words.notKept, async () => {
      await client.api.post("/auth/sessions/logout", { session_ids: ids });
      client.queries.invalidate(key);
    });
  const nameOf = (login: Login) => {
    const { browser, system } = deviceOf(login.client_info ?? "");
    return browser && system ? words.on({ browser, system }) : (browser ?? system ?? words.unknownDevice);
  };
  const others = logins.filter((login) => login !== own);
  return (
    <div className="sheet">
      <p>{words.loginsText}</p>
      {error && !data && <p role="alert">{`${words.loadFailed}: ${reason(error)}`}</p>}
      <ul className="options">
        {logins.map((login) => (
          <li className="option" key={login.id}>
            <span>
              <b>{nameOf(login)}</b>
              <small>
                {login === own ? words.thisOne : words.lastUsed(ago(Date.parse(login.last_used_at)))}
                {login.address && ` · ${login.address}`}
              </small>
            </span>
            {login !== own && (
              <Button kind="plain" onClick={() => end([login.id])} aria-label={words.endLoginOf(nameOf(login))}>
                {words.endLogin}
              </Button>
            )}
          </li>
        ))}
      </ul>
      {others.length > 1 && (
        <div className="start-line">
          <Button kind="plain" onClick={() => end(others.slice(0, 100).map(({ id }) => id))}>
            {words.endOthers}
          </Button>
        </div>
      )}
    </div>
  );
}
