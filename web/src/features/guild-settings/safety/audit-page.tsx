import { useEffect, useState } from "react";
import { actionStrings } from "strings/action";
import { auditStrings } from "strings/audit";
import { safetyStrings } from "strings/safety";
import { errorMessage } from "../../../core/i18n/error-messages";
import { formatDateTime } from "../../../core/i18n/times";
import { timeOf } from "../../../core/model/ids";
import type { Id, User } from "../../../core/model/types";
import { client } from "../../../core/start";
import { Avatar } from "../../../ui/avatar";
import { Button } from "../../../ui/button";
import { Select } from "../../../ui/field";
import { Icon } from "../../../ui/icon";
import { useQuery } from "../../../ui/query";
import { useStrings } from "../../../ui/strings";
import { useValue } from "../../../ui/value";
import { SubjectPicker } from "../subject-picker";
import { type AuditEntry, detailsOf, sentenceOf } from "./audit-text";

const limit = 50;

/** Who changed what, newest first. */
export function AuditPage({ guild }: { guild: Id }) {
  const t = useStrings(safetyStrings);
  const actions = useStrings(actionStrings);
  const [action, setAction] = useState("");
  const words = useStrings(auditStrings);
  const [user, setUser] = useState<Id>();
  return (
    <div className="sheet">
      <div className="list-filters audit-filters">
        <Select
          label={t.action}
          hint={t.logText}
          value={action}
          onChange={setAction}
          options={[
            { value: "", label: t.all },
            ...Object.entries(actions).map(([value, label]) => ({ value, label })),
          ]}
        />
        <SubjectPicker
          key={user}
          guild={guild}
          label={words.byUser}
          isOffered={({ type }) => type === 1}
          onPick={({ id }) => setUser(id)}
        />
      </div>
      {user && (
        <div className="start-line">
          <Button kind="plain" icon="close" autoFocus onClick={() => setUser(undefined)}>
            {words.only(client.store.nameOf(user, guild))}
          </Button>
        </div>
      )}
      <Entries key={`${action} ${user}`} guild={guild} action={action} user={user} />
    </div>
  );
}

/** One page of entries, and the older ones on demand. */
function Entries({ guild, action, user, before }: { guild: Id; user: Id | undefined; action: string; before?: Id }) {
  const t = useStrings(safetyStrings);
  const [showsOlder, setShowsOlder] = useState(false);
  const { data, error } = useQuery(
    `audit/${guild}/${action}/${user}/${before}`,
    (signal) =>
      client.api.get(
        `/guilds/${guild}/audit-logs`,
        { limit, before, action_type: action ? Number(action) : undefined, user_id: user },
        signal,
      ) as Promise<{ audit_log_entries: AuditEntry[]; users: User[] }>,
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
      {last && showsOlder && <Entries guild={guild} action={action} user={user} before={last.id} />}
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

function Row({ guild, entry, users }: { guild: Id; entry: AuditEntry; users: User[] }) {
  const t = useStrings(safetyStrings);
  const actor = users.find(({ id }) => id === entry.user_id);
  // Usernames, because anybody can take another's display name.
  const nameOf = (id: Id) =>
    users.find((user) => user.id === id)?.username ??
    client.store.users.get(id)?.username ??
    client.store.channels.get(id)?.name ??
    client.store.roles(guild).get(id)?.name;
  useEffect(() => {
    // The response lacks the member whom an override is for.
    if (entry.options?.type === "1" && entry.options.id) client.needMembers(guild, [entry.options.id]);
  }, [guild, entry]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `nameOf` follows from the users
  const sentence = useValue(() => sentenceOf(entry, nameOf), [entry, users]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `nameOf` follows from the users
  const facts = useValue(() => detailsOf(entry, nameOf), [entry, users]);
  const head = (
    <>
      {actor && <Avatar user={actor} />}
      <span dir="auto">
        <b>{sentence}</b>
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
      <details open={facts.length <= 2}>
        <summary className="option">
          {head}
          <Icon name="down" />
        </summary>
        <dl>
          {facts.map(([key, text]) => (
            <div key={key}>
              <dt>{key}</dt>
              <dd dir="auto">{text}</dd>
            </div>
          ))}
        </dl>
      </details>
    </li>
  );
}
