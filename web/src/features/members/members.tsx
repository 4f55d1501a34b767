import { useCallback, useEffect, useState } from "react";
import { memberStrings } from "strings/member";
import { subscribe } from "../../core/event-bus";
import { foldText } from "../../core/i18n/fold";
import { searchMembers } from "../../core/member-search";
import type { Guild, Id, Member } from "../../core/model/types";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { SizedList } from "../../ui/sized-list";
import { useStrings } from "../../ui/strings";
import { roleColorProps } from "../../ui/tint";
import { useValue } from "../../ui/value";
import { MemberAvatar } from "../avatars/member-avatar";
import { userButtonProps } from "../avatars/user-handlers";
import { byName, groupMembers, type MemberRow, viewersOf } from "./groups";
import { loadedMembers, loadMoreMembers } from "./offline";

interface MemberListProps {
  guild: Id;
  channel: Id | undefined;
  /** Where the list lies over the messages it can be closed. */
  onClose?: () => void;
}

/** Above this many members the list has a search field. */
const searchThreshold = 30;

/** The members who can view the channel, grouped by role and presence. */
export function MemberList({ guild, channel, onClose }: MemberListProps) {
  const t = useStrings(memberStrings);
  const [query, setQuery] = useState("");
  const rows = useValue(() => rowsOf(guild, channel, query), [guild, channel, query]);
  const count = useValue(() => client.store.guilds.get(guild)?.member_count ?? 0, [guild]);
  const isLarge = useValue(() => isPartial(guild), [guild]);

  useEffect(() => {
    if (!isLarge) return;
    // It fails only while disconnected, and the next session asks again.
    const ask = () => client.loadMembers(guild, { online: true }).catch(() => {});
    ask();
    return subscribe({ READY: ask, RESUMED: ask });
  }, [guild, isLarge]);
  useEffect(() => searchMembers(guild, query, 250), [guild, query]);
  const onEnd = useCallback(() => {
    if (isLarge && !query) loadMoreMembers(guild);
  }, [guild, isLarge, query]);

  return (
    <aside className="people" aria-label={t.members}>
      {(count > searchThreshold || onClose) && (
        <div className="people-find">
          <Icon name="search" />
          <input
            type="search"
            aria-label={t.find}
            placeholder={t.find}
            value={query}
            onChange={(event) => setQuery(event.target.value)}
          />
          {onClose && <IconButton icon="close" label={t.close} onClick={onClose} />}
        </div>
      )}
      {query && rows.length === 0 && <p className="people-none">{t.none}</p>}
      <SizedList
        label={t.members}
        rows={rows}
        keyOf={keyOf}
        heightOf={heightOf}
        onEnd={onEnd}
        render={(row) =>
          "head" in row ? <GroupHeader guild={guild} {...row} /> : <MemberItem guild={guild} member={row.member} />
        }
      />
    </aside>
  );
}

const keyOf = (row: MemberRow) => ("head" in row ? `head ${row.head}` : row.member.user.id);
const touch = globalThis.matchMedia?.("(max-width: 720px)").matches;
const heightOf = (row: MemberRow) => ("head" in row ? 36 : touch ? 48 : 40);

function isPartial(guild: Id): boolean {
  return Boolean(client.store.guilds.get(guild)?.large);
}

function rowsOf(id: Id, channelId: Id | undefined, query: string): readonly MemberRow[] {
  const { store } = client;
  const guild = store.guilds.get(id);
  const channel = channelId ? store.channels.get(channelId) : undefined;
  if (!guild) return [];
  const sees = viewersOf(guild, channel ?? {}, (role) => store.roles(id).get(role));
  const members = [...store.members(id).values()].filter(sees);
  const isOnline = (user: Id) => (store.presences.get(user)?.status ?? "offline") !== "offline";
  if (query) {
    const wanted = foldText(query);
    const names = ({ nick, user }: Member) =>
      foldText([nick, user.global_name, user.username].filter(Boolean).join(" "));
    return members
      .filter((member) => names(member).includes(wanted))
      .sort(byName)
      .map((member) => ({ member }));
  }
  const roles = [...store.roles(id).values()];
  return isPartial(id) ? partialRows(guild, members, sees, isOnline, roles) : groupMembers(members, roles, isOnline);
}

function partialRows(
  guild: Guild,
  members: readonly Member[],
  sees: (member: Member) => boolean,
  isOnline: (user: Id) => boolean,
  roles: Parameters<typeof groupMembers>[1],
): readonly MemberRow[] {
  const here = members.filter(({ user }) => isOnline(user.id));
  const { ids } = loadedMembers(guild.id).get();
  const table = client.store.members(guild.id);
  const away = ids.flatMap((user) => {
    const member = isOnline(user) ? undefined : table.get(user);
    return member && sees(member) ? [{ member }] : [];
  });
  const head = { head: "offline" as const, count: Math.max(0, (guild.member_count ?? 0) - here.length) };
  return [...groupMembers(here, roles, isOnline), head, ...away];
}

function GroupHeader({ guild, head, count }: { guild: Id; head: string; count: number }) {
  const t = useStrings(memberStrings);
  const role = useValue(() => client.store.roles(guild).get(head)?.name, [guild, head]);
  const name = head === "here" ? t.here : head === "offline" ? t.offline : (role ?? "");
  return <h2 dir="auto">{t.group({ name, count })}</h2>;
}

function MemberItem({ guild, member }: { guild: Id; member: Member }) {
  const t = useStrings(memberStrings);
  const { id } = member.user;
  const presence = useValue(() => client.store.presences.get(id), [id]);
  const name = useValue(() => client.store.nameOf(id, guild), [id, guild]);
  const color = useValue(() => client.store.colorOf(id, guild), [id, guild]);
  const isOwner = useValue(() => client.store.guilds.get(guild)?.owner_id === id, [id, guild]);
  const status = presence?.status ?? "offline";
  return (
    <button type="button" className={`person ${status === "offline" ? "off" : ""}`} {...userButtonProps(id, guild)}>
      <MemberAvatar guild={guild} user={member.user} size="little" status={status} />
      <span>
        <span className="person-name">
          <span dir="auto" {...roleColorProps(color)}>
            {name}
          </span>
          {isOwner && <Icon name="crown" />}
          {member.user.bot && <i className="tag">{t.bot}</i>}
        </span>
        {presence?.text && <small dir="auto">{presence.text}</small>}
      </span>
      {isOwner && <span className="hidden">, {t.owner}</span>}
    </button>
  );
}
