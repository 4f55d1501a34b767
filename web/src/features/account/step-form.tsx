import { type ComponentProps, type FormEvent, useEffect, useRef, useState } from "react";
import { accountWords } from "words/account";
import { stepWords } from "words/step";
import { ApiError } from "../../core/api/api";
import { reason } from "../../core/i18n/error-messages";
import { words } from "../../core/i18n/strings";
import { Button } from "../../ui/button";
import { Field } from "../../ui/field";
import { Link } from "../../ui/link";
import { useWords } from "../../ui/strings";
import { useTitle } from "../../ui/title";

/** Why a step failed, as a sentence. */
export function complaint(error: unknown): string {
  const say = { ...words(accountWords), ...words(stepWords) };
  const general = `${say.failed}: ${reason(error)}`;
  if (!(error instanceof ApiError)) return general;
  if (error.fields.invite) return say.needsInvite;
  const known: Record<number, string> = {
    403: say.closed,
    409: say.taken,
    424: say.providerFailed,
    20013: say.locked,
    50014: say.expired,
    60008: say.wrongCode,
  };
  return known[error.code || error.status] ?? general;
}

interface QuestionProps {
  title: string;
  /** The button's label. */
  answer: string;
  start?: string;
  field: ComponentProps<typeof Field>;
  /** A string that it returns says what is wrong. */
  run(value: string): Promise<unknown>;
}

/** A form of one field. It keeps the text and says why when the server refuses. */
export function Question({ title, answer, start = "", field, run }: QuestionProps) {
  const [value, setValue] = useState(start);
  const [wrong, setWrong] = useState<string>();
  const [busy, setBusy] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  useTitle(title);
  useEffect(() => form.current?.querySelector("input")?.focus(), []);
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    if (busy) return;
    setBusy(true);
    const result = await run(value).catch(complaint);
    setWrong(typeof result === "string" ? result : undefined);
    setBusy(false);
  };
  return (
    <form className="door-form" ref={form} onSubmit={submit}>
      <h1>{title}</h1>
      <Field
        {...field}
        error={wrong}
        value={value}
        onChange={setValue}
        required
        autoCapitalize="none"
        spellCheck={false}
      />
      <Button submit busy={busy}>
        {answer}
      </Button>
    </form>
  );
}

/** The end of a step, and the way on. */
export function Outcome({ title, text }: { title: string; text?: string }) {
  const { next } = useWords(stepWords);
  useTitle(title);
  return (
    <div className="door-form" role="alert">
      <h1>{title}</h1>
      {text && <p>{text}</p>}
      <Link to="/login">{next}</Link>
    </div>
  );
}
