import { memo, useCallback, useEffect, useMemo, useState } from "react";
import { memberStrings } from "strings/member";
import { foldText } from "../../core/i18n/fold";
import { searchMembers } from "../../core/member-search";
import type { Id, Member } from "../../core/model/types";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { phoneScreen } from "../../ui/media";
import { SizedList } from "../../ui/sized-list";
import { useStrings } from "../../ui/strings";
import { roleColorProps } from "../../ui/tint";
import { useValue } from "../../ui/value";
import { useFreshPresence } from "../avatars/fresh-presence";
import { MemberAvatar } from "../avatars/member-avatar";
import { statusText } from "../avatars/status-text";
import { userButtonProps } from "../avatars/user-handlers";
import { byName, groupMembers, layOut, type MemberPage, type MemberRow, rangeAround, viewersOf } from "./groups";
import { followRange, memberPages } from "./ranges";

interface MemberListProps {
  guild: Id;
  channel: Id | undefined;
  /** Where the list lies over the messages it can be closed. */
  onClose?: () => void;
}

/** Above this many members the list has a search field. */
const searchThreshold = 30;

/** The members who can view the channel, grouped by role and presence. */
export function MemberList(props: MemberListProps) {
  return <GuildMembers key={props.guild} {...props} />;
}

function GuildMembers({ guild, channel: open, onClose }: MemberListProps) {
  const t = useStrings(memberStrings);
  const [query, setQuery] = useState("");
  const [start, setStart] = useState(0);
  const [end, setEnd] = useState(rangeAround([])[1]);
  const channel = useValue(() => followedChannel(guild, listedChannel(open)), [guild, open]);
  const count = useValue(() => client.store.guilds.get(guild)?.member_count ?? 0, [guild]);
  // A page that has started offline has no ranges.
  const isLocal = useValue(() => !client.isSynced.get(), []);
  const page = useValue(
    () => (query || isLocal ? localPage(guild, channel, query) : servedPage(guild, channel)),
    [guild, channel, query, isLocal],
  );
  const [groups, found] = [page?.groups, query ? page?.ids : undefined];
  const rows = useMemo(() => (found ? [...found.keys()] : layOut(groups ?? [])), [groups, found]);

  useEffect(() => (channel ? followRange(guild, channel, [start, end]) : undefined), [guild, channel, start, end]);
  useEffect(() => searchMembers(guild, query, 250), [guild, query]);
  const onRange = useCallback(
    (first: number, last: number) => {
      const range = rangeAround(rows.slice(first, last));
      setStart(range[0]);
      setEnd(range[1]);
    },
    [rows],
  );
  const userAt = (position: number) => page?.ids[position - page.start];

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
        keyOf={(row) => (typeof row === "number" ? (userAt(row) ?? `row ${row}`) : `group ${row.id}`)}
        heightOf={heightOf}
        onRange={onRange}
        render={(row) =>
          typeof row === "number" ? (
            <MemberItem guild={guild} id={userAt(row) ?? ""} isFound={Boolean(query)} />
          ) : (
            <GroupHeader guild={guild} {...row} />
          )
        }
      />
    </aside>
  );
}

const touch = globalThis.matchMedia?.(phoneScreen).matches;
const heightOf = (row: MemberRow) => (typeof row !== "number" ? 36 : touch ? 48 : 40);

/** Beside a thread stands the list of its channel. */
function listedChannel(id: Id | undefined): Id | undefined {
  const channel = client.store.channels.get(id ?? "");
  return channel?.thread_metadata ? (channel.parent_id ?? undefined) : channel?.id;
}

/** Channels with the same overwrites have the same list, so going from one to another needs no request. */
function followedChannel(guild: Id, channel: Id | undefined): Id | undefined {
  const followed = servedPage(guild, channel)?.channel;
  return channel && followed && client.store.channels.get(followed) ? followed : channel;
}

/** Another channel's page stands in only if the same people may view it. */
function servedPage(guild: Id, channel: Id | undefined): MemberPage | undefined {
  const page = memberPages.get(guild);
  const overwrites = (id = "") => JSON.stringify(client.store.channels.get(id)?.permission_overwrites);
  return overwrites(page?.channel) === overwrites(channel) ? page : undefined;
}

/** Makes the list, or the results of a search, from the members in the store. */
function localPage(id: Id, channelId: Id | undefined, query: string): MemberPage | undefined {
  const { store } = client;
  const guild = store.guilds.get(id);
  if (!guild) return undefined;
  const sees = viewersOf(guild, store.channels.get(channelId ?? "") ?? {}, (role) => store.roles(id).get(role));
  const members = [...store.members(id).values()].filter(sees);
  if (!query) return groupMembers(members, [...store.roles(id).values()], (user) => Boolean(store.presences.get(user)));
  const wanted = foldText(query);
  const names = ({ nick, user }: Member) => foldText([nick, user.global_name, user.username].filter(Boolean).join(" "));
  const found = members.filter((member) => names(member).includes(wanted)).sort(byName);
  return { groups: [], start: 0, ids: found.map(({ user }) => user.id) };
}

function GroupHeader({ guild, id, count }: { guild: Id; id: string; count: number }) {
  const t = useStrings(memberStrings);
  const role = useValue(() => client.store.roles(guild).get(id)?.name, [guild, id]);
  // A deleted role keeps its group until the server has sorted the list again.
  const name = id === "offline" ? t.offline : (role ?? t.here);
  return <h2 dir="auto">{t.group({ name, count })}</h2>;
}

/** A placeholder until the member is known. The range does not keep the presence of somebody who `isFound` by a search. */
const MemberItem = memo(function MemberItem({ guild, id, isFound }: { guild: Id; id: Id; isFound: boolean }) {
  const t = useStrings(memberStrings);
  useFreshPresence(isFound ? id : undefined, guild);
  const user = useValue(() => client.store.users.get(id), [id]);
  const presence = useValue(() => client.store.presences.get(id), [id]);
  const name = useValue(() => client.store.nameOf(id, guild), [id, guild]);
  const color = useValue(() => client.store.colorOf(id, guild), [id, guild]);
  const isOwner = useValue(() => client.store.guilds.get(guild)?.owner_id === id, [id, guild]);
  if (!user) return <span className="person-placeholder" />;
  const status = presence?.status ?? "offline";
  return (
    <button type="button" className={`person ${status === "offline" ? "off" : ""}`} {...userButtonProps(id, guild)}>
      <MemberAvatar guild={guild} user={user} size="little" status={status} />
      <span>
        <span className="person-name">
          <span dir="auto" {...roleColorProps(color)}>
            {name}
          </span>
          {isOwner && <Icon name="crown" />}
          {user.bot && <i className="tag">{t.bot}</i>}
        </span>
        {statusText(presence) && <small dir="auto">{statusText(presence)}</small>}
      </span>
      {isOwner && <span className="hidden">, {t.owner}</span>}
    </button>
  );
});
