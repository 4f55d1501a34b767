import { useState } from "react";
import { accountStrings } from "strings/account";
import { approvalStrings } from "strings/approval";
import { ApiError } from "../../core/api/api";
import { errorMessage } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { Button } from "../../ui/button";
import { Labelled } from "../../ui/input";
import { useStrings } from "../../ui/strings";
import { useTitle } from "../../ui/title";

const rejectedCode = 910075;

/** Why an applicant cannot get in, as a sentence. Undefined for other errors. */
export function approvalError(error: unknown): string | undefined {
  if (!(error instanceof ApiError)) return undefined;
  const t = getStrings(approvalStrings);
  const known: Record<number, string> = { 910074: t.stillWaiting, [rejectedCode]: t.rejected, 910076: t.full };
  return error.fields.reason ? t.reasonMissing : known[error.code];
}

export function ReasonField({
  value,
  error,
  onChange,
}: {
  value: string;
  error?: string | undefined;
  onChange(text: string): void;
}) {
  const t = useStrings(approvalStrings);
  return (
    <Labelled label={t.reason} hint={t.reasonHint} error={error}>
      {(control) => (
        <textarea
          {...control}
          rows={3}
          maxLength={1000}
          required
          dir="auto"
          value={value}
          onChange={(event) => onChange(event.target.value)}
        />
      )}
    </Labelled>
  );
}

/** What an applicant sees after registering. `logIn` succeeds once they are approved. */
export function AwaitingApproval({ username, logIn }: { username: string; logIn(): Promise<unknown> }) {
  const t = useStrings(approvalStrings);
  const { failed } = useStrings(accountStrings);
  const [error, setError] = useState<unknown>();
  const isRejected = error instanceof ApiError && error.code === rejectedCode;
  const title = isRejected ? t.notApproved : t.waiting;
  useTitle(title);
  const check = () => {
    setError(undefined);
    return logIn().catch(setError);
  };
  return (
    <div className="door-form" role="alert">
      <h1>{title}</h1>
      {!isRejected && (
        <>
          <p>{t.waitingText(username)}</p>
          <Button autoFocus onClick={check}>
            {t.check}
          </Button>
        </>
      )}
      {error !== undefined && <p>{approvalError(error) ?? `${failed}: ${errorMessage(error)}`}</p>}
    </div>
  );
}
