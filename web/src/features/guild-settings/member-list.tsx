import type { ReactNode } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { serverNow } from "../../core/clock";
import { errorMessage } from "../../core/i18n/error-messages";
import { formatDateTime, formatRelative, now } from "../../core/i18n/times";
import { timeOf } from "../../core/model/ids";
import { isTimedOut } from "../../core/model/permissions";
import type { Id, Member } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { client } from "../../core/start";
import { ErrorText } from "../../ui/attempt";
import { useQuery } from "../../ui/query";
import { SizedList } from "../../ui/sized-list";
import { useStrings } from "../../ui/strings";
import { roleColorProps } from "../../ui/tint";
import { useValue } from "../../ui/value";
import { MemberAvatar } from "../avatars/member-avatar";

interface MemberListProps {
  guild: Id;
  members: readonly Member[];
  /** Controls at the start and at the end of each row. */
  before?: (member: Member) => ReactNode;
  after(member: Member): ReactNode;
}

const keyOf = (member: Member) => member.user.id;
const heightOf = () => 72;

/** Members with the times of their joining and their accounts. It loads all of a large guild's, and says so until they are there. */
export function MemberList({ guild, members, before, after }: MemberListProps) {
  const t = useStrings(guildSettingsStrings);
  // A new session empties the store.
  const session = useValue(() => client.store.guilds.get(guild)?.large && client.store.session.get(), [guild]);
  const { loading, error } = useQuery(`all-members/${guild}/${session}`, async () => {
    if (session) await client.loadMembers(guild, "all");
    return true;
  });
  return (
    <div className="settings-rows">
      <ErrorText text={error && `${t.loadFailed}: ${errorMessage(error)}`} />
      {session && loading ? <p>{t.loadingMembers}</p> : members.length === 0 && <p>{t.noMember}</p>}
      <SizedList
        label={t.members}
        rows={members}
        keyOf={keyOf}
        heightOf={heightOf}
        render={(member) => (
          <div className="member-row">
            {before?.(member)}
            <Person guild={guild} member={member} />
            {after(member)}
          </div>
        )}
      />
    </div>
  );
}

function Person({ guild, member }: { guild: Id; member: Member }) {
  const t = useStrings(guildSettingsStrings);
  const { user } = member;
  const name = useValue(() => client.store.nameOf(user.id, guild), [user.id, guild]);
  const color = useValue(() => client.store.colorOf(user.id, guild), [user.id, guild]);
  const roles = useValue(
    () => member.roles.flatMap((id) => client.store.roles(guild).get(id)?.name ?? []).join(", "),
    [member, guild],
  );
  const joined = Date.parse(member.joined_at);
  const times = useValue(() => {
    // The page's clock ticks too slowly for somebody who has just joined.
    const ago = (time: number) => formatRelative(Math.min(time, now.get()));
    return `${t.joined(ago(joined))} · ${t.created(ago(timeOf(user.id)))}`;
  }, [t, joined, user.id]);
  const notes = [
    `@${user.username}`,
    isTimedOut(member, serverNow()) && t.timedOut,
    member.pending && t.pending,
    roles,
  ];
  return (
    <button
      type="button"
      className="person"
      onClick={({ currentTarget: at }) => showOverlay({ type: "person", user: user.id, guild, at })}
    >
      <MemberAvatar user={user} guild={guild} />
      <span>
        <b dir="auto">
          <span {...roleColorProps(color)}>{name}</span>
        </b>
        <small>{notes.filter(Boolean).join(" · ")}</small>
        <small title={t.joined(formatDateTime(joined))}>{times}</small>
      </span>
    </button>
  );
}
