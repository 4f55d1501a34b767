import { useEffect, useState } from "react";
import { accountStrings } from "strings/account";
import { stepStrings } from "strings/step";
import type { AuthMethods } from "../../core/account/auth-methods";
import { ApiError } from "../../core/api/api";
import { parseRoute, routePath } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Link } from "../../ui/link";
import { currentPath, navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { userNameFrom } from "./name";
import { StepForm, StepResult, stepError } from "./step-form";

/** Holds the path to return to while the tab is at the OpenID provider. */
const returnPathKey = "flux-wanted";
const returnPath = () => sessionStorage.getItem(returnPathKey) ?? "/";

const useStepStrings = () => ({ ...useStrings(accountStrings), ...useStrings(stepStrings) });

/** The log-in methods besides a password. `isClosed`: there is no registration form. */
export function OtherLoginMethods({
  methods,
  isLogin,
  isClosed,
}: {
  methods: AuthMethods;
  isLogin: boolean;
  isClosed: boolean;
}) {
  const t = useStepStrings();
  const visitProvider = async () => {
    sessionStorage.setItem(returnPathKey, currentPath.get());
    location.assign((await client.postAuth<{ url: string }>("/auth/oidc/start", {})).url);
  };
  const openInvite = async (link: string) =>
    navigate(routePath({ at: "invite", code: link.trim().split("/").pop() ?? "" }));
  return (
    <>
      {isClosed && methods.registration === "closed" && (
        <>
          <h1>{t.welcome}</h1>
          {!methods.oidc && <p>{t.closed}</p>}
        </>
      )}
      {isClosed && methods.registration === "invitation" && (
        <StepForm
          title={t.byInvitation}
          submitLabel={t.next}
          field={{ label: t.inviteLink, hint: t.inviteHint }}
          run={openInvite}
        />
      )}
      {methods.oidc && (
        <Button kind="plain" onClick={() => visitProvider().catch((error) => toast(stepError(error)))}>
          {t.continueWith(methods.oidc)}
        </Button>
      )}
      {isLogin && methods.email && <Link to="/login/forgot">{t.forgot}</Link>}
    </>
  );
}

/** Asks for the second factor. */
export function CodeStep({ ticket, onBack, onDone }: { ticket: string; onBack(): void; onDone?(): void }) {
  const t = useStepStrings();
  return (
    <>
      <StepForm
        title={t.oneMore}
        submitLabel={t.logIn}
        field={{ label: t.code, hint: t.codeHint, autoComplete: "one-time-code" }}
        run={(code) => client.postAuth("/auth/mfa/totp", { ticket, code }).then(onDone)}
      />
      <Button kind="quiet" onClick={onBack}>
        {t.back}
      </Button>
    </>
  );
}

/** The screen of an address below `/login/`. */
export function AuthStep() {
  const name = useValue(() => currentPath.get().split(/[/?]/)[2], []);
  if (name === "oidc") return <OidcCallback />;
  if (name === "verify") return <Verify />;
  return name === "reset" ? <Reset /> : <Forgot />;
}

function Forgot() {
  const t = useStepStrings();
  const [isSent, setSent] = useState(false);
  if (isSent) return <StepResult title={t.sent} text={t.sentText} />;
  return (
    <>
      <StepForm
        title={t.forgot}
        submitLabel={t.sendLink}
        field={{ label: t.login, autoComplete: "username" }}
        run={(login) =>
          client.postAuth("/auth/forgot", { login: login.trim().replace(/^@/, "") }).then(() => setSent(true))
        }
      />
      <Link to="/login">{t.back}</Link>
    </>
  );
}

function Reset() {
  const t = useStepStrings();
  // In the address, because the reset may log this very page out, which draws it anew.
  const isDone = useValue(() => currentPath.get().endsWith("?done"), []);
  if (isDone) return <StepResult title={t.changed} text={t.changedText} />;
  const reset = async (password: string) => {
    const missing = 8 - [...password].length;
    if (missing > 0) return t.passwordShort(missing);
    await client.postAuth("/auth/reset", { token: location.hash.slice(1), password });
    return navigate("/login/reset?done", true);
  };
  return (
    <>
      <StepForm
        title={t.choosePassword}
        submitLabel={t.next}
        field={{ label: t.password, hint: t.passwordHint, type: "password", autoComplete: "new-password" }}
        run={reset}
      />
      <Link to="/login">{t.back}</Link>
    </>
  );
}

let submission: Promise<unknown> | undefined;

/** Submits the URL's one-time code once, however often the component renders. */
function useSubmitOnce<T>(send: () => Promise<T>): { answer?: T; wrong?: string } | undefined {
  const [result, setResult] = useState<{ answer?: T; wrong?: string }>();
  useEffect(() => {
    submission ??= send();
    submission.then(
      (answer) => setResult({ answer: answer as T }),
      (error) => setResult({ wrong: stepError(error) }),
    );
  }, [send]);
  return result;
}

const verify = () => client.postAuth("/auth/verify", { token: location.hash.slice(1) });

function Verify() {
  const t = useStepStrings();
  const result = useSubmitOnce(verify);
  if (!result) return <h1>{t.wait}</h1>;
  return result.wrong ? <StepResult title={t.failed} text={result.wrong} /> : <StepResult title={t.verified} />;
}

interface OidcResult {
  user?: unknown;
  linked?: true;
  ticket?: string;
  oidc_ticket?: string;
  name?: string;
}

const goToReturnPath = () => navigate(returnPath(), true);

async function finish(): Promise<OidcResult> {
  const { code, state } = Object.fromEntries(new URLSearchParams(location.search));
  if (!code) throw new ApiError(424, 0, "The provider gave no code.");
  const answer = await client.postAuth<OidcResult>("/auth/oidc/finish", { code, state });
  if (answer.linked) navigate("/settings/security", true);
  if (answer.user) goToReturnPath();
  return answer;
}

function OidcCallback() {
  const t = useStepStrings();
  const result = useSubmitOnce(finish);
  if (result?.wrong) return <StepResult title={t.failed} text={result.wrong} />;
  const { ticket, oidc_ticket, name = "" } = result?.answer ?? {};
  if (ticket) return <CodeStep ticket={ticket} onBack={() => navigate("/login", true)} onDone={goToReturnPath} />;
  if (!oidc_ticket) return <h1>{t.wait}</h1>;
  const register = async (shown: string) => {
    const username = userNameFrom(shown.trim(), Math.random());
    const route = parseRoute(returnPath());
    const invite = route.at === "invite" ? route.code : null;
    try {
      await client.postAuth("/auth/register", { oidc_ticket, username, global_name: shown, invite });
      return goToReturnPath();
    } catch (error) {
      return error instanceof ApiError && error.fields.username ? t.nameTaken(username) : stepError(error);
    }
  };
  return (
    <>
      <StepForm
        title={t.chooseName}
        submitLabel={t.make}
        start={name}
        field={{ label: t.name, hint: t.nameHint, maxLength: 32, dir: "auto" }}
        run={register}
      />
      <p>
        {t.linkInstead} <Link to="/login">{t.logIn}</Link>
      </p>
    </>
  );
}
