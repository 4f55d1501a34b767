import { useState } from "react";
import { actionWords } from "words/action";
import { fieldWords } from "words/field";
import { permissionWords } from "words/permission";
import { safetyWords } from "words/safety";
import { reason } from "../../../core/i18n/error-messages";
import { dateAndTime } from "../../../core/i18n/times";
import { timeOf } from "../../../core/model/ids";
import { Permission } from "../../../core/model/permissions";
import type { Id, User } from "../../../core/model/types";
import { client } from "../../../core/start";
import { Face } from "../../../ui/avatar";
import { Button } from "../../../ui/button";
import { Select } from "../../../ui/field";
import { Icon } from "../../../ui/icon";
import { useQuery } from "../../../ui/query";
import { useWords } from "../../../ui/strings";

interface Entry {
  id: Id;
  action_type: number;
  user_id: Id | null;
  target_id: Id | null;
  reason?: string;
  options?: Record<string, string>;
  changes?: { key: string; old_value?: unknown; new_value?: unknown }[];
}

const limit = 50;

/** Who changed what, newest first. */
export function AuditPage({ guild }: { guild: Id }) {
  const words = useWords(safetyWords);
  const actions = useWords(actionWords);
  const [action, setAction] = useState("");
  return (
    <div className="sheet">
      <Select
        label={words.action}
        hint={words.logText}
        value={action}
        onChange={setAction}
        options={[
          { value: "", label: words.all },
          ...Object.entries(actions).map(([value, label]) => ({ value, label })),
        ]}
      />
      <Entries key={action} guild={guild} action={action} />
    </div>
  );
}

/** One page of entries, and the older ones on demand. */
function Entries({ guild, action, before }: { guild: Id; action: string; before?: Id }) {
  const words = useWords(safetyWords);
  const [showsOlder, setShowsOlder] = useState(false);
  const { data, error } = useQuery(
    `audit/${guild}/${action}/${before}`,
    (signal) =>
      client.api.get<{ audit_log_entries: Entry[]; users: User[] }>(
        `/guilds/${guild}/audit-logs`,
        { limit, before, action_type: action },
        signal,
      ),
    0,
  );
  if (!data) return error && <p role="alert">{`${words.loadFailed}: ${reason(error)}`}</p>;
  if (data.audit_log_entries.length === 0) return <p>{words.noEntries}</p>;
  const last = data.audit_log_entries[limit - 1];
  return (
    <>
      <ul className="options audit-entries">
        {data.audit_log_entries.map((entry) => (
          <Row key={entry.id} guild={guild} entry={entry} users={data.users} />
        ))}
      </ul>
      {last && showsOlder && <Entries guild={guild} action={action} before={last.id} />}
      {last && !showsOlder && (
        <div className="start-line">
          <Button kind="plain" onClick={() => setShowsOlder(true)}>
            {words.older}
          </Button>
        </div>
      )}
    </>
  );
}

function Row({ guild, entry, users }: { guild: Id; entry: Entry; users: User[] }) {
  const words = useWords(safetyWords);
  const actions: Record<number, string> = useWords(actionWords);
  const fields: Record<string, string> = useWords(fieldWords);
  const { names } = useWords(permissionWords);
  const actor = users.find(({ id }) => id === entry.user_id);
  // Usernames, because anybody can take another's display name.
  const nameOf = (id: Id) =>
    users.find((user) => user.id === id)?.username ??
    client.store.channels.get(id)?.name ??
    client.store.roles(guild).get(id)?.name;
  const say = (key: string, value: unknown): string => {
    if (value === undefined) return words.none;
    if (typeof value === "boolean") return value ? words.on : words.off;
    if (Array.isArray(value)) return value.map((one) => say(key, one?.name ?? one)).join(", ") || words.none;
    if (typeof value !== "string") return JSON.stringify(value);
    if (/_(until|from)$/.test(key)) return dateAndTime(Date.parse(value));
    if (!["permissions", "allow", "deny"].includes(key)) return nameOf(value) ?? value;
    const held = Object.entries(names).filter(([name]) => BigInt(value) & Permission[name as keyof typeof names]);
    return held.map(([, { name }]) => name).join(", ") || words.none;
  };
  const { changes = [], options = {} } = entry;
  const named = changes.find(({ key }) => key === "name" || key === "code");
  const target =
    options.auto_moderation_rule_name ??
    named?.new_value ??
    named?.old_value ??
    (entry.action_type !== 1 && nameOf(entry.target_id ?? ""));
  const facts = [
    ...["channel_id", "role_name", "count"]
      .filter((key) => key in options)
      .map((key) => [key, say(key, options[key])] as const),
    ...changes.map(
      ({ key, old_value: old, new_value: value }) =>
        [key, (old === undefined ? "" : `${say(key, old)} → `) + say(key, value)] as const,
    ),
  ];
  const head = (
    <>
      {actor && <Face user={actor} />}
      <span dir="auto">
        <b>{`${actor?.username ?? words.somebody} ${actions[entry.action_type] ?? entry.action_type}${target ? `: ${target}` : ""}`}</b>
        <small>
          {dateAndTime(timeOf(entry.id))}
          {entry.reason && ` · ${words.reason}: ${entry.reason}`}
        </small>
      </span>
    </>
  );
  if (facts.length === 0) return <li className="option">{head}</li>;
  return (
    <li>
      <details>
        <summary className="option">
          {head}
          <Icon name="down" />
        </summary>
        <dl>
          {facts.map(([key, text]) => (
            <div key={key}>
              <dt>{fields[key] ?? key.replaceAll("_", " ")}</dt>
              <dd dir="auto">{text}</dd>
            </div>
          ))}
        </dl>
      </details>
    </li>
  );
}
