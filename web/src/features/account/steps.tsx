import { useEffect, useState } from "react";
import { accountWords } from "words/account";
import { stepWords } from "words/step";
import type { Methods } from "../../core/account/auth-methods";
import { ApiError } from "../../core/api/api";
import { addressOf, placeAt } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Link } from "../../ui/link";
import { address, go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { userNameFrom } from "./name";
import { complaint, Outcome, Question } from "./step-form";

/** Keeps the wanted address while the tab is at the provider. */
const wantedKey = "flux-wanted";
const wanted = () => sessionStorage.getItem(wantedKey) ?? "/";

const useSay = () => ({ ...useWords(accountWords), ...useWords(stepWords) });

/** The ways in besides a password. `isShut`: there is no form to register. */
export function OtherWays({ methods, isLogin, isShut }: { methods: Methods; isLogin: boolean; isShut: boolean }) {
  const words = useSay();
  const visitProvider = async () => {
    sessionStorage.setItem(wantedKey, address.get());
    location.assign((await client.begin<{ url: string }>("/auth/oidc/start", {})).url);
  };
  const openInvite = async (link: string) => go(addressOf({ at: "invite", code: link.trim().split("/").pop() ?? "" }));
  return (
    <>
      {isShut && methods.registration === "closed" && (
        <>
          <h1>{words.welcome}</h1>
          {!methods.oidc && <p>{words.closed}</p>}
        </>
      )}
      {isShut && methods.registration === "invitation" && (
        <Question
          title={words.byInvitation}
          answer={words.next}
          field={{ label: words.inviteLink, hint: words.inviteHint }}
          run={openInvite}
        />
      )}
      {methods.oidc && (
        <Button kind="plain" onClick={() => visitProvider().catch((error) => toast(complaint(error)))}>
          {words.continueWith(methods.oidc)}
        </Button>
      )}
      {isLogin && methods.email && <Link to="/login/forgot">{words.forgot}</Link>}
    </>
  );
}

/** Asks for the second factor. */
export function CodeStep({ ticket, onBack, onDone }: { ticket: string; onBack(): void; onDone?(): void }) {
  const words = useSay();
  return (
    <>
      <Question
        title={words.oneMore}
        answer={words.logIn}
        field={{ label: words.code, hint: words.codeHint, autoComplete: "one-time-code" }}
        run={(code) => client.begin("/auth/mfa/totp", { ticket, code }).then(onDone)}
      />
      <Button kind="quiet" onClick={onBack}>
        {words.back}
      </Button>
    </>
  );
}

/** The screen of an address below `/login/`. */
export function Step() {
  const name = useValue(() => address.get().split(/[/?]/)[2], []);
  if (name === "oidc") return <FromProvider />;
  if (name === "verify") return <Verify />;
  return name === "reset" ? <Reset /> : <Forgot />;
}

function Forgot() {
  const words = useSay();
  const [isSent, setSent] = useState(false);
  if (isSent) return <Outcome title={words.sent} text={words.sentText} />;
  return (
    <>
      <Question
        title={words.forgot}
        answer={words.sendLink}
        field={{ label: words.login, autoComplete: "username" }}
        run={(login) =>
          client.begin("/auth/forgot", { login: login.trim().replace(/^@/, "") }).then(() => setSent(true))
        }
      />
      <Link to="/login">{words.back}</Link>
    </>
  );
}

function Reset() {
  const words = useSay();
  // In the address, because the reset may log this very page out, which draws it anew.
  const isDone = useValue(() => address.get().endsWith("?done"), []);
  if (isDone) return <Outcome title={words.changed} text={words.changedText} />;
  const reset = async (password: string) => {
    const missing = 8 - [...password].length;
    if (missing > 0) return words.passwordShort(missing);
    await client.begin("/auth/reset", { token: location.hash.slice(1), password });
    return go("/login/reset?done", true);
  };
  return (
    <>
      <Question
        title={words.choosePassword}
        answer={words.next}
        field={{ label: words.password, hint: words.passwordHint, type: "password", autoComplete: "new-password" }}
        run={reset}
      />
      <Link to="/login">{words.back}</Link>
    </>
  );
}

let arrival: Promise<unknown> | undefined;

/** Hands in what the page was opened with. A code works once, however often the view is drawn anew. */
function useArrival<T>(send: () => Promise<T>): { answer?: T; wrong?: string } | undefined {
  const [result, setResult] = useState<{ answer?: T; wrong?: string }>();
  useEffect(() => {
    arrival ??= send();
    arrival.then(
      (answer) => setResult({ answer: answer as T }),
      (error) => setResult({ wrong: complaint(error) }),
    );
  }, [send]);
  return result;
}

const verify = () => client.begin("/auth/verify", { token: location.hash.slice(1) });

function Verify() {
  const words = useSay();
  const result = useArrival(verify);
  if (!result) return <h1>{words.wait}</h1>;
  return result.wrong ? <Outcome title={words.failed} text={result.wrong} /> : <Outcome title={words.verified} />;
}

interface Finish {
  user?: unknown;
  linked?: true;
  ticket?: string;
  oidc_ticket?: string;
  name?: string;
}

const arrive = () => go(wanted(), true);

async function finish(): Promise<Finish> {
  const { code, state } = Object.fromEntries(new URLSearchParams(location.search));
  if (!code) throw new ApiError(424, 0, "The provider gave no code.");
  const answer = await client.begin<Finish>("/auth/oidc/finish", { code, state });
  if (answer.linked) go("/settings/security", true);
  if (answer.user) arrive();
  return answer;
}

function FromProvider() {
  const words = useSay();
  const result = useArrival(finish);
  if (result?.wrong) return <Outcome title={words.failed} text={result.wrong} />;
  const { ticket, oidc_ticket, name = "" } = result?.answer ?? {};
  if (ticket) return <CodeStep ticket={ticket} onBack={() => go("/login", true)} onDone={arrive} />;
  if (!oidc_ticket) return <h1>{words.wait}</h1>;
  const register = async (shown: string) => {
    const username = userNameFrom(shown.trim(), Math.random());
    const place = placeAt(wanted());
    const invite = place.at === "invite" ? place.code : null;
    try {
      await client.begin("/auth/register", { oidc_ticket, username, global_name: shown, invite });
      return arrive();
    } catch (error) {
      return error instanceof ApiError && error.fields.username ? words.nameTaken(username) : complaint(error);
    }
  };
  return (
    <>
      <Question
        title={words.chooseName}
        answer={words.make}
        start={name}
        field={{ label: words.name, hint: words.nameHint, maxLength: 32, dir: "auto" }}
        run={register}
      />
      <p>
        {words.linkInstead} <Link to="/login">{words.logIn}</Link>
      </p>
    </>
  );
}
