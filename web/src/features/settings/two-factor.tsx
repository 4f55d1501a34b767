import { useState } from "react";
import { securityStrings } from "strings/security";
import { client } from "../../core/start";
import { Boundary, lazy } from "../../ui/boundary";
import { Button } from "../../ui/button";
import { copyToClipboard } from "../../ui/copy";
import { Field } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { PasswordDialog } from "./password-dialog";
import type { Security } from "./security";

const QrCode = lazy(() => import("./qr-code").then((module) => module.QrCode));

/** The routes below `/users/@me/mfa/`. */
type Action = "totp/enable" | "totp/disable" | "codes";

/** Switching the second factor on and off. New recovery codes stay on the page, where no stray Escape loses them. */
export function TwoFactor({ security }: { security: Security }) {
  const t = useStrings(securityStrings);
  const [action, setAction] = useState<Action>();
  const [codes, setCodes] = useState<string[]>();
  const isOn = security.mfa_enabled;
  return (
    <section>
      <h2>{t.twoStep}</h2>
      <p>{isOn ? t.onText(security.backup_codes_left) : t.offText}</p>
      <div className="start-line">
        <Button kind="plain" onClick={() => setAction(isOn ? "codes" : "totp/enable")}>
          {isOn ? t.newCodes : t.setUp}
        </Button>
        {isOn && (
          <Button kind="plain" onClick={() => setAction("totp/disable")}>
            {t.turnOff}
          </Button>
        )}
      </div>
      {codes && (
        <>
          <h2>{t.codes}</h2>
          <p role="alert">{t.codesText}</p>
          <ul className="two-step-codes">
            {codes.map((code) => (
              <li key={code}>
                <code>{code}</code>
              </li>
            ))}
          </ul>
          <div className="start-line">
            <Button onClick={() => copyToClipboard(codes.join("\n"), t.copied)}>{t.copy}</Button>
            <Button kind="plain" onClick={() => setCodes(undefined)}>
              {t.kept}
            </Button>
          </div>
        </>
      )}
      {action && <CodeDialog action={action} onCodes={setCodes} onClose={() => setAction(undefined)} />}
    </section>
  );
}

/** 160 random bits in base 32. */
function generateSecret(): string {
  return [...crypto.getRandomValues(new Uint8Array(32))]
    .map((byte) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"[byte % 32])
    .join("");
}

function otpauthUri(secret: string): string {
  const issuer = encodeURIComponent(location.hostname);
  return `otpauth://totp/${issuer}:${client.store.me.get()?.username}?secret=${secret}&issuer=${issuer}`;
}

function CodeDialog({
  action,
  onCodes,
  onClose,
}: {
  action: Action;
  onCodes(codes: string[] | undefined): void;
  onClose(): void;
}) {
  const t = useStrings(securityStrings);
  const [secret] = useState(generateSecret);
  const [code, setCode] = useState("");
  const isNew = action === "totp/enable";
  const answer = { "totp/enable": t.turnOn, "totp/disable": t.turnOff, codes: t.newCodes }[action];
  const run = async (password: string) => {
    const body = isNew ? { password, secret, code } : { code };
    const result = await client.api.post<{ backup_codes: { code: string }[] } | undefined>(
      `/users/@me/mfa/${action}`,
      body,
    );
    onCodes(result?.backup_codes.map((one) => one.code));
  };
  return (
    <PasswordDialog title={t.twoStep} submitLabel={answer} byCode={!isNew} run={run} onClose={onClose}>
      {(wrong) => (
        <>
          {isNew && (
            <div className="two-step-key">
              <p>{t.scan}</p>
              <Boundary fallback={<div className="two-step-qr" />}>
                <QrCode text={otpauthUri(secret)} label={t.qr} />
              </Boundary>
              <code>{secret.replace(/(.{4})\B/g, "$1 ")}</code>
            </div>
          )}
          <Field
            label={t.code}
            hint={isNew ? t.appCode : t.anyCode}
            error={wrong.code}
            value={code}
            onChange={setCode}
            autoComplete="one-time-code"
            data-autofocus
          />
        </>
      )}
    </PasswordDialog>
  );
}
