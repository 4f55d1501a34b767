import { type ReactNode, useState } from "react";
import { securityStrings } from "strings/security";
import { settingsStrings } from "strings/settings";
import { ApiError } from "../../core/api/api";
import { errorMessage } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { useSecurity } from "./security";

interface FormErrors {
  password?: string;
  fresh?: string;
  code?: string;
  other?: string;
}

/** Returns the errors of a form whose password the server checks. */
export function formErrors(
  error: unknown,
  t: { passwordWrong: string; userNameTaken: string; notSaved: string },
): FormErrors {
  const fields = error instanceof ApiError ? error.fields : {};
  if (error instanceof ApiError && error.code === 60008) return { code: getStrings(securityStrings).wrongCode };
  if (fields.password?.code === "LOGIN_TOO_OLD") return { other: getStrings(securityStrings).tooOld };
  if (fields.password) return { password: t.passwordWrong };
  if (fields.new_password) return { fresh: fields.new_password.message };
  if (fields.username) return { other: t.userNameTaken };
  return { other: `${t.notSaved}: ${errorMessage(error)}` };
}

interface PasswordDialogProps {
  title: string;
  /** The button's label. */
  submitLabel: string;
  danger?: boolean;
  /** The children ask for a code, which takes the place of the password. */
  byCode?: boolean;
  /** Also asks for a code, if the person has a second factor. */
  secondFactor?: boolean;
  /** The explanation of the action's effect. */
  text?: string;
  /** The label of the password field. */
  label?: string;
  validate?: () => FormErrors | undefined;
  run(password: string, code?: string): Promise<void>;
  /** Overrides `formErrors`. */
  mapError?: (error: unknown) => FormErrors | undefined;
  onClose(): void;
  children?: (errors: FormErrors) => ReactNode;
}

/** A dialog that confirms an action with the password. It stays open and shows the error if the request fails. */
export function PasswordDialog(props: PasswordDialogProps) {
  const { title, submitLabel, danger, text, label, validate, run, mapError, onClose, children } = props;
  const t = useStrings(settingsStrings);
  const more = useStrings(securityStrings);
  const security = useSecurity().data;
  const [password, setPassword] = useState("");
  const [code, setCode] = useState("");
  const [errors, setErrors] = useState<FormErrors>({});
  const [busy, setBusy] = useState(false);
  // For an account without a password, the server wants a fresh login instead.
  const asksPassword = security?.has_password !== false && !props.byCode;
  const asksCode = props.secondFactor && security?.mfa_enabled;
  const submit = async () => {
    const found = validate?.();
    setErrors(found ?? {});
    if (found || busy) return;
    setBusy(true);
    try {
      await run(password, asksCode ? code : undefined);
      client.queries.invalidate("security");
      onClose();
    } catch (error) {
      setErrors(mapError?.(error) ?? formErrors(error, t));
      setBusy(false);
    }
  };
  return (
    <Dialog title={title} onClose={onClose} onSubmit={submit}>
      {text && <p>{text}</p>}
      {asksPassword && (
        <Field
          label={label ?? t.password}
          hint={t.passwordHint}
          error={errors.password}
          type="password"
          value={password}
          onChange={setPassword}
          autoComplete="current-password"
          data-autofocus
        />
      )}
      {children?.(errors)}
      {asksCode && (
        <Field
          label={more.code}
          hint={more.anyCode}
          error={errors.code}
          value={code}
          onChange={setCode}
          autoComplete="one-time-code"
        />
      )}
      {errors.other && <p role="alert">{errors.other}</p>}
      <div className="answers">
        <Button kind={danger ? "hard" : "main"} submit busy={busy}>
          {submitLabel}
        </Button>
      </div>
    </Dialog>
  );
}
