import { type ReactNode, useEffect } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { memberSearchStrings } from "strings/memberSearch";
import { serverNow } from "../../core/clock";
import { errorMessage } from "../../core/i18n/error-messages";
import { formatDateTime, formatRelative, now } from "../../core/i18n/times";
import { isGuest } from "../../core/model/guests";
import { timeOf } from "../../core/model/ids";
import { isTimedOut } from "../../core/model/permissions";
import type { Id, Member } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { client } from "../../core/start";
import { ErrorText } from "../../ui/attempt";
import { SizedList } from "../../ui/sized-list";
import { useStrings } from "../../ui/strings";
import { roleColorProps } from "../../ui/tint";
import { useValue } from "../../ui/value";
import { MemberAvatar } from "../avatars/member-avatar";
import type { FoundMember, MemberSearch } from "./member-search";
import { Pager, pageSize } from "./paged-search";

interface MemberListProps {
  guild: Id;
  search: MemberSearch;
  /** Controls at the start and at the end of each row. */
  before?: (member: Member) => ReactNode;
  after(member: FoundMember): ReactNode;
}

const keyOf = (member: FoundMember) => member.user.id;
const heightOf = () => 72;

/** A page of members, with the times of their joining and their accounts. */
export function MemberList({ guild, search, before, after }: MemberListProps) {
  const t = useStrings(guildSettingsStrings);
  const { members, total, error, page } = search;
  return (
    <div className="settings-rows" aria-busy={search.isStale}>
      <ErrorText text={error && `${t.loadFailed}: ${errorMessage(error)}`} />
      {total === 0 && <p>{t.noMember}</p>}
      <SizedList
        key={page}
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
      <Pager page={page} hasNext={(page + 1) * pageSize < (total ?? 0)} onTurn={search.turn} />
    </div>
  );
}

function Person({ guild, member }: { guild: Id; member: FoundMember }) {
  const t = useStrings(guildSettingsStrings);
  const { user } = member;
  const { byInvite, hasLeft } = useStrings(memberSearchStrings);
  // The row's menu and card read the store, which a new session empties.
  const session = useValue(() => client.store.session.get(), []);
  useEffect(() => {
    if (session) client.needMembers(guild, [user.id]);
  }, [guild, user.id, session]);
  const name = member.nick || user.global_name || user.username;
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
    member.hasLeft && hasLeft,
    `@${user.username}`,
    isTimedOut(member, serverNow()) && t.timedOut,
    member.pending && t.pending,
    isGuest(member) && t.guest,
    member.invite && byInvite(member.invite),
    roles,
  ];
  return (
    <button
      type="button"
      className="person"
      disabled={member.hasLeft}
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
