import { useState } from "react";
import { actionStrings } from "strings/action";
import { fieldStrings } from "strings/field";
import { permissionStrings } from "strings/permission";
import { safetyStrings } from "strings/safety";
import { errorMessage } from "../../../core/i18n/error-messages";
import { describeRetention } from "../../../core/i18n/retention";
import { formatDateTime } from "../../../core/i18n/times";
import { timeOf } from "../../../core/model/ids";
import { Permission } from "../../../core/model/permissions";
import type { Id, Retention, User } from "../../../core/model/types";
import { client } from "../../../core/start";
import { Avatar } from "../../../ui/avatar";
import { Button } from "../../../ui/button";
import { Select } from "../../../ui/field";
import { Icon } from "../../../ui/icon";
import { useQuery } from "../../../ui/query";
import { useStrings } from "../../../ui/strings";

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
  const t = useStrings(safetyStrings);
  const actions = useStrings(actionStrings);
  const [action, setAction] = useState("");
  return (
    <div className="sheet">
      <Select
        label={t.action}
        hint={t.logText}
        value={action}
        onChange={setAction}
        options={[{ value: "", label: t.all }, ...Object.entries(actions).map(([value, label]) => ({ value, label }))]}
      />
      <Entries key={action} guild={guild} action={action} />
    </div>
  );
}

/** One page of entries, and the older ones on demand. */
function Entries({ guild, action, before }: { guild: Id; action: string; before?: Id }) {
  const t = useStrings(safetyStrings);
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
  if (!data) return error && <p role="alert">{`${t.loadFailed}: ${errorMessage(error)}`}</p>;
  if (data.audit_log_entries.length === 0) return <p>{t.noEntries}</p>;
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
            {t.older}
          </Button>
        </div>
      )}
    </>
  );
}

function Row({ guild, entry, users }: { guild: Id; entry: Entry; users: User[] }) {
  const t = useStrings(safetyStrings);
  const actions: Record<number, string> = useStrings(actionStrings);
  const fields: Record<string, string> = useStrings(fieldStrings);
  const { names } = useStrings(permissionStrings);
  const actor = users.find(({ id }) => id === entry.user_id);
  // Usernames, because anybody can take another's display name.
  const nameOf = (id: Id) =>
    users.find((user) => user.id === id)?.username ??
    client.store.channels.get(id)?.name ??
    client.store.roles(guild).get(id)?.name;
  const say = (key: string, value: unknown): string => {
    if (value === undefined) return t.none;
    if (key === "retention") return describeRetention(value as Retention);
    if (typeof value === "boolean") return value ? t.on : t.off;
    if (Array.isArray(value))
      return (
        value
          .map((one) => say(key, one?.name ?? one?.title ?? one?.values ?? one?.label ?? one?.description ?? one))
          .join(", ") || t.none
      );
    if (typeof value !== "string") return JSON.stringify(value);
    if (/_(until|from|time)$/.test(key)) return formatDateTime(Date.parse(value));
    if (!["permissions", "allow", "deny"].includes(key)) return nameOf(value) ?? value;
    const held = Object.entries(names).filter(([name]) => BigInt(value) & Permission[name as keyof typeof names]);
    return held.map(([, { name }]) => name).join(", ") || t.none;
  };
  const { changes = [], options = {} } = entry;
  const named = changes.find(({ key }) => key === "name" || key === "code" || key === "title");
  const target =
    options.auto_moderation_rule_name ??
    named?.new_value ??
    named?.old_value ??
    (entry.action_type !== 1 && nameOf(entry.target_id ?? ""));
  const facts = [
    ...["channel_id", "role_name", "count", "members_removed", "delete_member_days"]
      .filter((key) => key in options)
      .map((key) => [key, say(key, options[key])] as const),
    ...changes.map(
      ({ key, old_value: old, new_value: value }) =>
        [key, (old === undefined ? "" : `${say(key, old)} → `) + say(key, value)] as const,
    ),
  ];
  const head = (
    <>
      {actor && <Avatar user={actor} />}
      <span dir="auto">
        <b>{`${actor?.username ?? t.somebody} ${actions[entry.action_type] ?? entry.action_type}${target ? `: ${target}` : ""}`}</b>
        <small>
          {formatDateTime(timeOf(entry.id))}
          {entry.reason && ` · ${t.reason}: ${entry.reason}`}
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
