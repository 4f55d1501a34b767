import { type FormEvent, type MouseEvent, useState } from "react";
import { accountWords } from "words/account";
import { loadMethods } from "../../core/account/auth-methods";
import { ApiError } from "../../core/api/api";
import { reason } from "../../core/i18n/error-messages";
import { client } from "../../core/start";
import { lazily, Part } from "../../ui/boundary";
import { Button } from "../../ui/button";
import { Field } from "../../ui/field";
import { Stroked } from "../../ui/highlighted";
import { Link } from "../../ui/link";
import { useQuery } from "../../ui/query";
import { address } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { useTitle } from "../../ui/title";
import { useValue } from "../../ui/value";
import { userNameFrom } from "./name";

export const Step = lazily(() => import("./steps").then((steps) => steps.Step));
const CodeStep = lazily(() => import("./steps").then((steps) => steps.CodeStep));
const OtherWays = lazily(() => import("./steps").then((steps) => steps.OtherWays));

type Mode = "login" | "register";

interface AccountProps {
  start: Mode;
  /** The invitation that led here: whoever registers joins its guild. */
  invite?: string;
  /** Goes between the two forms without another address, so that the wanted place opens afterwards. */
  stay?: boolean;
}

/** Register and log in: one form after the other on the same card. */
export function Account({ start, invite, stay }: AccountProps) {
  const [mode, setMode] = useState(start);
  const words = useWords(accountWords);
  const other = mode === "login" ? "register" : "login";
  const change = (event: MouseEvent) => {
    if (stay) event.preventDefault();
    setMode(other);
  };
  const methods = useQuery("methods", loadMethods).data;
  const isStep = useValue(() => address.get().startsWith("/login/"), []);
  const [ticket, setTicket] = useState<string>();
  if (isStep || ticket)
    return <Part>{ticket ? <CodeStep ticket={ticket} onBack={() => setTicket(undefined)} /> : <Step />}</Part>;
  const isShut =
    mode === "register" && (methods?.registration === "closed" || (methods?.registration === "invitation" && !invite));
  return (
    <>
      {mode === "login" ? (
        <LogIn onTicket={setTicket} />
      ) : (
        !isShut && <Register {...(invite ? { invite } : {})} headline={!invite} />
      )}
      {methods && (isShut || methods.oidc || methods.email) && (
        <Part>
          <OtherWays methods={methods} isLogin={mode === "login"} isShut={isShut} />
        </Part>
      )}
      <p>
        {mode === "login" ? words.haveNone : words.haveOne}{" "}
        <Link to={`/${other}`} onClick={change}>
          {mode === "login" ? words.register : words.logIn}
        </Link>
      </p>
    </>
  );
}

/** Sends a form, and keeps what was wrong with it. */
function useSending<K extends string>() {
  const [errors, setErrors] = useState<Partial<Record<K | "all", string>>>({});
  const [busy, setBusy] = useState(false);
  const send = async (event: FormEvent, check: () => typeof errors, run: () => Promise<void>) => {
    event.preventDefault();
    if (busy) return;
    const found = check();
    setErrors(found);
    if (Object.values(found).some(Boolean)) {
      const form = event.currentTarget;
      requestAnimationFrame(() => form.querySelector<HTMLElement>("[aria-invalid]")?.focus());
      return;
    }
    setBusy(true);
    try {
      await run();
    } finally {
      setBusy(false);
    }
  };
  return { errors, setErrors, busy, send };
}

function Register({ invite, headline }: { invite?: string; headline: boolean }) {
  const words = useWords(accountWords);
  const [name, setName] = useState("");
  const [password, setPassword] = useState("");
  const [chance] = useState(Math.random);
  const { errors, setErrors, busy, send } = useSending<"name" | "password">();
  useTitle(words.register);
  const shown = name.trim();
  const found = userNameFrom(shown, chance);
  const check = () => ({
    ...(shown ? {} : { name: words.nameMissing }),
    ...([...password].length < 8 ? { password: words.passwordShort(8 - [...password].length) } : {}),
  });
  const register = async () => {
    try {
      await client.register({
        username: found,
        password,
        ...(found === shown ? {} : { global_name: shown }),
        ...(invite ? { invite } : {}),
      });
    } catch (error) {
      const fields = error instanceof ApiError ? error.fields : {};
      if (fields.username) setErrors({ name: words.nameTaken(found) });
      else if (fields.password) setErrors({ password: fields.password.message });
      else if (error instanceof ApiError && error.status === 403) setErrors({ all: words.closed });
      else setErrors({ all: `${words.failed}: ${reason(error)}` });
    }
  };
  return (
    <form className="door-form" noValidate onSubmit={(event) => send(event, check, register)}>
      {headline && (
        <h1>
          <Stroked text={words.headline} />
        </h1>
      )}
      <Field
        label={words.name}
        hint={shown ? words.foundAs(found) : words.nameHint}
        error={errors.name}
        value={name}
        onChange={setName}
        maxLength={32}
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        dir="auto"
      />
      <Field
        label={words.password}
        hint={words.passwordHint}
        error={errors.password}
        type="password"
        value={password}
        onChange={setPassword}
        autoComplete="new-password"
      />
      <Wrong text={errors.all} />
      <Button submit busy={busy}>
        {words.make}
      </Button>
    </form>
  );
}

function LogIn({ onTicket }: { onTicket(ticket: string | undefined): void }) {
  const words = useWords(accountWords);
  const [login, setLogin] = useState("");
  const [password, setPassword] = useState("");
  const { errors, setErrors, busy, send } = useSending<"login" | "password">();
  useTitle(words.logIn);
  const check = () => ({
    ...(login.trim() ? {} : { login: words.loginMissing }),
    ...(password ? {} : { password: words.passwordMissing }),
  });
  const logIn = async () => {
    try {
      // People write their name as it is shown to them.
      onTicket((await client.logIn({ login: login.trim().replace(/^@/, ""), password })).ticket);
    } catch (error) {
      const wrong = error instanceof ApiError && error.status === 401;
      const locked = error instanceof ApiError && error.code === 20013;
      setErrors({ all: wrong ? words.wrong : locked ? words.locked : `${words.failed}: ${reason(error)}` });
    }
  };
  return (
    <form className="door-form" noValidate onSubmit={(event) => send(event, check, logIn)}>
      <h1>{words.welcome}</h1>
      <Field
        label={words.login}
        error={errors.login}
        value={login}
        onChange={setLogin}
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
      />
      <Field
        label={words.password}
        error={errors.password}
        type="password"
        value={password}
        onChange={setPassword}
        autoComplete="current-password"
      />
      <Wrong text={errors.all} />
      <Button submit busy={busy}>
        {words.logIn}
      </Button>
    </form>
  );
}

function Wrong({ text }: { text: string | undefined }) {
  return (
    <p role="alert" className="wrong" hidden={!text}>
      {text}
    </p>
  );
}
