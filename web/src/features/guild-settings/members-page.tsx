import { type ReactNode, useEffect, useState } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { pruneStrings } from "strings/prune";
import { serverNow } from "../../core/clock";
import { formatLongDate } from "../../core/i18n/times";
import { isTimedOut, Permission } from "../../core/model/permissions";
import type { Guild, Id, Member } from "../../core/model/types";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { openDialog } from "../../ui/dialog-host";
import { Select } from "../../ui/field";
import { Link } from "../../ui/link";
import { SizedList } from "../../ui/sized-list";
import { useStrings } from "../../ui/strings";
import { roleColorProps } from "../../ui/tint";
import { useValue } from "../../ui/value";
import { MemberAvatar } from "../avatars/member-avatar";
import { PruneDialog } from "./prune-dialog";
import { useRoles } from "./roles-page";

interface MembersPageProps {
  guild: Guild;
  /** Renders the actions available for a member. */
  tools(user: Id): ReactNode;
}

const toPrune = Permission.manageGuild | Permission.kickMembers;

/** All members, to be searched by name and role. */
export function MembersPage({ guild, tools }: MembersPageProps) {
  const t = useStrings(guildSettingsStrings);
  const [query, setQuery] = useState("");
  const [role, setRole] = useState<Id>("");
  const roles = useRoles(guild.id);
  const prune = useStrings(pruneStrings);
  const mayPrune = useValue(() => (client.store.permissions({ guild: guild.id }) & toPrune) === toPrune, [guild.id]);
  const isLarge = Boolean(guild.large);
  useEffect(() => {
    if (!isLarge) return;
    // Who is not here yet comes by name; without one, all do.
    const timer = setTimeout(() => client.loadMembers(guild.id, query ? { query } : "all").catch(() => {}), 300);
    return () => clearTimeout(timer);
  }, [guild.id, isLarge, query]);
  const members = useValue(() => {
    const wanted = query.trim().toLowerCase();
    const nameOf = (member: Member) => member.nick || member.user.global_name || member.user.username;
    return [...client.store.members(guild.id).values()]
      .filter((member) => !role || member.roles.includes(role))
      .filter((member) => `${nameOf(member)} ${member.user.username}`.toLowerCase().includes(wanted))
      .sort((a, b) => (nameOf(a).toLowerCase() < nameOf(b).toLowerCase() ? -1 : 1));
  }, [guild.id, query, role]);
  return (
    <div className="sheet all-members">
      <div className="member-search">
        <input
          type="search"
          className="search"
          aria-label={t.find}
          placeholder={t.find}
          value={query}
          onChange={(event) => setQuery(event.target.value)}
        />
        <Select
          label={t.withRole}
          value={role}
          onChange={setRole}
          options={[{ value: "", label: t.allMembers }, ...roles.map(({ id, name }) => ({ value: id, label: name }))]}
        />
      </div>
      {mayPrune && (
        <div className="start-line">
          <Button
            kind="plain"
            icon="leave"
            onClick={() => openDialog((close) => <PruneDialog guild={guild} onClose={close} />)}
          >
            {prune.title}
          </Button>
        </div>
      )}
      {members.length === 0 && <p>{t.noMember}</p>}
      <SizedList
        label={t.members}
        rows={members}
        keyOf={keyOf}
        heightOf={heightOf}
        render={(member) => <Row guild={guild.id} member={member} tools={tools(member.user.id)} />}
      />
    </div>
  );
}

const keyOf = (member: Member) => member.user.id;
const heightOf = () => 56;

function Row({ guild, member, tools }: { guild: Id; member: Member; tools: ReactNode }) {
  const t = useStrings(guildSettingsStrings);
  const { user } = member;
  const name = useValue(() => client.store.nameOf(user.id, guild), [user.id, guild]);
  const color = useValue(() => client.store.colorOf(user.id, guild), [user.id, guild]);
  const roles = useValue(
    () => member.roles.flatMap((id) => client.store.roles(guild).get(id)?.name ?? []).join(", "),
    [member, guild],
  );
  const notes = [
    `@${user.username}`,
    isTimedOut(member, serverNow()) && t.timedOut,
    member.pending && t.pending,
    roles,
    t.joined(formatLongDate(Date.parse(member.joined_at))),
  ];
  return (
    <div className="member-row">
      <Link className="person" to={routePath({ at: "person", user: user.id })}>
        <MemberAvatar user={user} guild={guild} />
        <span>
          <b dir="auto">
            <span {...roleColorProps(color)}>{name}</span>
          </b>
          <small>{notes.filter(Boolean).join(" · ")}</small>
        </span>
      </Link>
      {tools}
    </div>
  );
}
