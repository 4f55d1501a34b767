import { useState } from "react";
import { securityWords } from "words/security";
import { client } from "../../core/start";
import { lazily, Part } from "../../ui/boundary";
import { Button } from "../../ui/button";
import { copy } from "../../ui/copy";
import { Field } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { WithPassword } from "./password-dialog";
import type { Security } from "./security";

const QrCode = lazily(() => import("./qr-code").then((module) => module.QrCode));

/** The routes below `/users/@me/mfa/`. */
type Deed = "totp/enable" | "totp/disable" | "codes";

/** Switching the second factor on and off. New recovery codes stay on the page, where no stray Escape loses them. */
export function TwoStep({ security }: { security: Security }) {
  const words = useWords(securityWords);
  const [deed, setDeed] = useState<Deed>();
  const [codes, setCodes] = useState<string[]>();
  const isOn = security.mfa_enabled;
  return (
    <section>
      <h2>{words.twoStep}</h2>
      <p>{isOn ? words.onText(security.backup_codes_left) : words.offText}</p>
      <div className="start-line">
        <Button kind="plain" onClick={() => setDeed(isOn ? "codes" : "totp/enable")}>
          {isOn ? words.newCodes : words.setUp}
        </Button>
        {isOn && (
          <Button kind="plain" onClick={() => setDeed("totp/disable")}>
            {words.turnOff}
          </Button>
        )}
      </div>
      {codes && (
        <>
          <h2>{words.codes}</h2>
          <p role="alert">{words.codesText}</p>
          <ul className="two-step-codes">
            {codes.map((code) => (
              <li key={code}>
                <code>{code}</code>
              </li>
            ))}
          </ul>
          <div className="start-line">
            <Button onClick={() => copy(codes.join("\n"), words.copied)}>{words.copy}</Button>
            <Button kind="plain" onClick={() => setCodes(undefined)}>
              {words.kept}
            </Button>
          </div>
        </>
      )}
      {deed && <WithCode deed={deed} onCodes={setCodes} onClose={() => setDeed(undefined)} />}
    </section>
  );
}

/** 160 random bits in base 32. */
function drawSecret(): string {
  return [...crypto.getRandomValues(new Uint8Array(32))]
    .map((byte) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"[byte % 32])
    .join("");
}

function keyAddress(secret: string): string {
  const issuer = encodeURIComponent(location.hostname);
  return `otpauth://totp/${issuer}:${client.store.me.get()?.username}?secret=${secret}&issuer=${issuer}`;
}

function WithCode({
  deed,
  onCodes,
  onClose,
}: {
  deed: Deed;
  onCodes(codes: string[] | undefined): void;
  onClose(): void;
}) {
  const words = useWords(securityWords);
  const [secret] = useState(drawSecret);
  const [code, setCode] = useState("");
  const isNew = deed === "totp/enable";
  const answer = { "totp/enable": words.turnOn, "totp/disable": words.turnOff, codes: words.newCodes }[deed];
  const run = async (password: string) => {
    const body = isNew ? { password, secret, code } : { code };
    const result = await client.api.post<{ backup_codes: { code: string }[] } | undefined>(
      `/users/@me/mfa/${deed}`,
      body,
    );
    onCodes(result?.backup_codes.map((one) => one.code));
  };
  return (
    <WithPassword title={words.twoStep} answer={answer} byCode={!isNew} run={run} onClose={onClose}>
      {(wrong) => (
        <>
          {isNew && (
            <div className="two-step-key">
              <p>{words.scan}</p>
              <Part waiting={<div className="two-step-qr" />}>
                <QrCode text={keyAddress(secret)} label={words.qr} />
              </Part>
              <code>{secret.replace(/(.{4})\B/g, "$1 ")}</code>
            </div>
          )}
          <Field
            label={words.code}
            hint={isNew ? words.appCode : words.anyCode}
            error={wrong.code}
            value={code}
            onChange={setCode}
            autoComplete="one-time-code"
            data-autofocus
          />
        </>
      )}
    </WithPassword>
  );
}
