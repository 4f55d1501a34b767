import { type ReactNode, useState } from "react";
import { securityWords } from "words/security";
import { settingsWords } from "words/settings";
import { ApiError } from "../../core/api/api";
import { reason } from "../../core/i18n/error-messages";
import { words as wordsOf } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { useSecurity } from "./security";

interface Complaints {
  password?: string;
  fresh?: string;
  code?: string;
  other?: string;
}

/** Returns the errors of a form whose password the server checks. */
export function complaints(
  error: unknown,
  words: { passwordWrong: string; userNameTaken: string; notSaved: string },
): Complaints {
  const fields = error instanceof ApiError ? error.fields : {};
  if (error instanceof ApiError && error.code === 60008) return { code: wordsOf(securityWords).wrongCode };
  if (fields.password?.code === "LOGIN_TOO_OLD") return { other: wordsOf(securityWords).tooOld };
  if (fields.password) return { password: words.passwordWrong };
  if (fields.new_password) return { fresh: fields.new_password.message };
  if (fields.username) return { other: words.userNameTaken };
  return { other: `${words.notSaved}: ${reason(error)}` };
}

interface WithPasswordProps {
  title: string;
  /** The button's label. */
  answer: string;
  hard?: boolean;
  /** The children ask for a code, which takes the place of the password. */
  byCode?: boolean;
  /** Also asks for a code, if the person has a second factor. */
  secondFactor?: boolean;
  /** The explanation of the action's effect. */
  text?: string;
  /** The label of the password field. */
  label?: string;
  /** Checks what else there is to fill in; answers what is wrong with it. */
  check?: () => Complaints | undefined;
  run(password: string, code?: string): Promise<void>;
  /** Says why it failed, where that is not what `complaints` tells. */
  complain?: (error: unknown) => Complaints | undefined;
  onClose(): void;
  children?: (wrong: Complaints) => ReactNode;
}

/** A question that only somebody who knows the password can answer. It stays open, and says why, when the server refuses. */
export function WithPassword(props: WithPasswordProps) {
  const { title, answer, hard, text, label, check, run, complain, onClose, children } = props;
  const words = useWords(settingsWords);
  const more = useWords(securityWords);
  const security = useSecurity().data;
  const [password, setPassword] = useState("");
  const [code, setCode] = useState("");
  const [wrong, setWrong] = useState<Complaints>({});
  const [busy, setBusy] = useState(false);
  // For an account without a password, the server wants a fresh login instead.
  const asksPassword = security?.has_password !== false && !props.byCode;
  const asksCode = props.secondFactor && security?.mfa_enabled;
  const submit = async () => {
    const found = check?.();
    setWrong(found ?? {});
    if (found || busy) return;
    setBusy(true);
    try {
      await run(password, asksCode ? code : undefined);
      client.queries.invalidate("security");
      onClose();
    } catch (error) {
      setWrong(complain?.(error) ?? complaints(error, words));
      setBusy(false);
    }
  };
  return (
    <Dialog title={title} onClose={onClose} onSubmit={submit}>
      {text && <p>{text}</p>}
      {asksPassword && (
        <Field
          label={label ?? words.password}
          hint={words.passwordHint}
          error={wrong.password}
          type="password"
          value={password}
          onChange={setPassword}
          autoComplete="current-password"
          data-autofocus
        />
      )}
      {children?.(wrong)}
      {asksCode && (
        <Field
          label={more.code}
          hint={more.anyCode}
          error={wrong.code}
          value={code}
          onChange={setCode}
          autoComplete="one-time-code"
        />
      )}
      {wrong.other && <p role="alert">{wrong.other}</p>}
      <div className="answers">
        <Button kind={hard ? "hard" : "main"} submit busy={busy}>
          {answer}
        </Button>
      </div>
    </Dialog>
  );
}
