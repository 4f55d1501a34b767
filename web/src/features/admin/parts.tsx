import { type ReactNode, useState } from "react";
import { adminWords } from "words/admin";
import { reason } from "../../core/i18n/error-messages";
import { dateAndTime } from "../../core/i18n/times";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Field, Select } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { sizeText } from "../files/size";
import { amount, change, megabyte, useAnswer, withQuery } from "./requests";

export const when = (time: string) => dateAndTime(Date.parse(time));

/** Shows an answer, or why there is none. */
export function Loaded<T>({ path, children }: { path: string; children(data: T): ReactNode }) {
  const words = useWords(adminWords);
  const { data, error } = useAnswer<T>(path);
  if (error) return <p role="alert">{`${words.notLoaded}: ${reason(error)}`}</p>;
  return data ? children(data) : null;
}

export function List({ children }: { children: readonly ReactNode[] }) {
  const words = useWords(adminWords);
  return children.length > 0 ? <ul className="options">{children}</ul> : <p>{words.none}</p>;
}

/** The facts that are there, in one line. */
export function Facts({ of }: { of: readonly (string | false | null | undefined)[] }) {
  // Each is isolated, so that a name cannot turn the direction of its neighbours.
  return (
    <small>
      {of
        .filter(Boolean)
        .map((fact) => `\u2068${fact}\u2069`)
        .join(" · ")}
    </small>
  );
}

interface RowProps {
  title: ReactNode;
  facts: Parameters<typeof Facts>[0]["of"];
  children?: ReactNode;
}

export function Row({ title, facts, children }: RowProps) {
  return (
    <li className="option admin-row">
      <span>
        <b dir="auto">{title}</b>
        <Facts of={facts} />
      </span>
      {children}
    </li>
  );
}

const pageSize = 50;

/** A list by falling id, a page at a time. The answer names it `list`, by default the path's last segment. */
export function Paged<T extends { id: string }>({
  path,
  list = path.split("/").at(-1) ?? "",
  query = {},
  children,
}: {
  path: string;
  list?: string;
  query?: Record<string, string>;
  children(row: T): ReactNode;
}) {
  const words = useWords(adminWords);
  const first = withQuery(path, query);
  const [place, setPlace] = useState({ first, before: "" });
  const before = place.first === first ? place.before : "";
  return (
    <Loaded<Record<string, T[]>> path={withQuery(path, { ...query, before, limit: `${pageSize}` })}>
      {(answer) => {
        const rows = answer[list] ?? [];
        const last = rows[pageSize - 1];
        return (
          <>
            <List>{rows.map(children)}</List>
            <div className="start-line">
              {before && (
                <Button kind="plain" onClick={() => setPlace({ first, before: "" })}>
                  {words.newest}
                </Button>
              )}
              {last && (
                <Button kind="plain" onClick={() => setPlace({ first, before: last.id })}>
                  {words.older}
                </Button>
              )}
            </div>
          </>
        );
      }}
    </Loaded>
  );
}

interface PromptProps {
  /** The button that opens the dialog. */
  label: string;
  /** The thing that is changed, where the label does not say it. */
  subject?: string;
  field: string;
  hint?: string;
  initial?: string;
  answer?: string;
  onAnswer(text: string): Promise<unknown>;
}

/** A button that asks for one line of text, and makes a change with it. */
export function Prompt(props: PromptProps) {
  const title = props.subject ? `${props.label}: ${props.subject}` : props.label;
  return (
    <Button
      kind="plain"
      aria-label={title}
      onClick={() => open((close) => <PromptDialog {...props} title={title} onClose={close} />)}
    >
      {props.label}
    </Button>
  );
}

function PromptDialog({
  title,
  label,
  field,
  hint,
  initial = "",
  answer = label,
  onAnswer,
  onClose,
}: PromptProps & { title: string; onClose(): void }) {
  const [text, setText] = useState(initial);
  const [isBusy, setBusy] = useState(false);
  const submit = async () => {
    setBusy(true);
    if (await change(() => onAnswer(text.trim()))) onClose();
    setBusy(false);
  };
  return (
    <Dialog title={title} onClose={onClose} onSubmit={submit}>
      <Field label={field} hint={hint} value={text} onChange={setText} autoComplete="off" data-autofocus />
      <div className="answers">
        <Button submit busy={isBusy}>
          {answer}
        </Button>
      </div>
    </Dialog>
  );
}

interface QuotaProps {
  title: string;
  bytes: number | null;
  /** The meaning of no quota. */
  otherwise: string;
  onSave(body: { quota_bytes: number | null }): Promise<unknown>;
}

export function QuotaRow({ title, bytes, otherwise, onSave }: QuotaProps) {
  const words = useWords(adminWords);
  const save = (text: string) => {
    const quota_bytes = amount(text, megabyte);
    if (Number.isNaN(quota_bytes)) throw new RangeError(words.notNumber);
    return onSave({ quota_bytes });
  };
  return (
    <Row title={title} facts={[bytes === null ? otherwise : sizeText(bytes)]}>
      <Prompt
        label={words.change}
        subject={title}
        field={words.quotaField}
        hint={words.emptyMeans(otherwise)}
        initial={bytes === null ? "" : `${Number((bytes / megabyte).toFixed(2))}`}
        answer={words.save}
        onAnswer={save}
      />
    </Row>
  );
}

/** A time in seconds; null for no end. */
export function Duration({ value, onChange }: { value: number | null; onChange(seconds: number | null): void }) {
  const words = useWords(adminWords);
  return (
    <Select
      label={words.duration}
      value={`${value ?? ""}`}
      onChange={(text) => onChange(Number(text) || null)}
      options={[
        { value: "3600", label: words.hour },
        { value: "86400", label: words.day },
        { value: "604800", label: words.week },
        { value: "", label: words.ever },
      ]}
    />
  );
}
