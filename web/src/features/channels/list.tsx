import { type CSSProperties, memo, useMemo, useState } from "react";
import { channelListStrings } from "strings/channelList";
import { emit } from "../../core/event-bus";
import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id, isForum, isVoice } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { firstPaint } from "../../core/page/first-paint";
import { parseStringList, persisted } from "../../core/persisted";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { isFavorite } from "../../core/store/favorites";
import { isMuteActive } from "../../core/store/muting";
import { Badge } from "../../ui/badge";
import { Boundary, lazy } from "../../ui/boundary";
import { Button, IconButton } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { contextMenu } from "../../ui/press";
import { type SortableItem, useSortable } from "../../ui/sortable";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Slot } from "../slots/slots";
import { iconOf } from "./kind";

const SidebarScrolling = lazy(() => firstPaint.then(() => import("./scrolling")).then((view) => view.SidebarScrolling));

const collapsed = persisted<readonly Id[]>("folded", [], parseStringList);

const menuOf = (id: Id) => contextMenu((at) => showOverlay({ type: "channel-menu", id, at }));

/** The channels of a community that the person may view. `isPage`: nothing else is on the screen. */
export function ChannelList({ guild, open, isPage }: { guild: Id; open: Id | undefined; isPage: boolean }) {
  const t = useStrings(channelListStrings);
  const list = useValue(() => client.store.channelsOf(guild), [guild]);
  const canManage = useValue(() => Boolean(client.store.permissions({ guild }) & Permission.manageChannels), [guild]);
  const isHere = useValue(() => !client.store.guilds.get(guild)?.unavailable, [guild]);
  const hasEvents = useValue(() => Boolean(client.store.events.get(guild)?.length), [guild]);
  const item = useSortable({
    move: (id, spot, other) =>
      import("./reorder").then(({ reorderChannels, movesForDrop }) =>
        reorderChannels(guild, movesForDrop(list, id, spot, other)),
      ),
    accepts: (id, other) => isCategory(list, id) && !isCategory(list, other),
    step: (id, by) =>
      import("./reorder").then(({ reorderChannels, movesForStep }) =>
        reorderChannels(guild, movesForStep(list, id, by)),
      ),
  });
  const hidden = useValue(() => list.filter(isLeftOut), [list]);
  // Only the rows that a switch concerns get other props, and render again.
  const openParent = useValue(() => client.store.channels.get(open ?? "")?.parent_id, [open]);
  const [element, setElement] = useState<HTMLElement | null>(null);
  const revealed = hidden.find(({ id }) => id === open || id === openParent);
  const favorites = useValue(() => list.filter(({ id }) => isFavorite(client.store.settings.get(), id)), [list]);
  const groups = useMemo(
    () =>
      groupByCategory(
        list,
        favorites,
        hidden.filter((channel) => channel !== revealed),
      ),
    [list, favorites, hidden, revealed],
  );

  return (
    <div className="channels-frame">
      <nav ref={setElement} className="channels" aria-label={t.channels}>
        {/* The empty row holds the place until the features are mounted. */}
        <Slot name="channel-list" props={{ guild }}>
          {hasEvents && <div className="channel events-row" />}
        </Slot>
        {groups.map((group) => (
          <Category
            key={group.category?.id ?? String(group.isFavorites)}
            guild={guild}
            group={group}
            open={group.channels.some(({ id }) => id === open || id === openParent) ? open : undefined}
            isPage={isPage}
            item={canManage && !group.isFavorites ? item : undefined}
          />
        ))}
        {isHere && list.every(({ type }) => type === ChannelType.category) && (
          <div className="nothing">
            <b>{t.none}</b>
            <p>{t.noneHint}</p>
            {canManage && (
              <Button kind="plain" icon="add" onClick={() => showOverlay({ type: "new-channel", guild })}>
                {t.makeFirst}
              </Button>
            )}
          </div>
        )}
      </nav>
      <Boundary onError={() => {}}>{element && <SidebarScrolling list={element} open={open} />}</Boundary>
    </div>
  );
}

interface CategoryProps {
  guild: Id;
  group: Group;
  /** The open channel or thread, if it is in this group. */
  open: Id | undefined;
  isPage: boolean;
  /** For those who may manage channels. */
  item: SortableItem | undefined;
}

const Category = memo(function Category({ guild, group, open, isPage, item }: CategoryProps) {
  const { category, channels, isFavorites } = group;
  const t = useStrings(channelListStrings);
  const isCollapsed = useValue(() => category !== undefined && collapsed.get().includes(category.id), [category]);
  const openParent = useValue(() => client.store.channels.get(open ?? "")?.parent_id, [open]);
  return (
    <section
      className={isFavorites && "channels-favorites"}
      aria-label={isFavorites ? t.favorites : (category?.name ?? undefined)}
      style={{ "--rows": isCollapsed ? 0 : channels.length } as CSSProperties}
    >
      {isFavorites && <h3 aria-level={isPage ? 2 : undefined}>{t.favorites}</h3>}
      {category && (
        <h3 aria-level={isPage ? 2 : undefined} {...item?.(category.id)} {...menuOf(category.id)}>
          <button type="button" aria-expanded={!isCollapsed} onClick={() => setCollapsed(category.id, !isCollapsed)}>
            <Icon name="down" />
            <span dir="auto">{category.name}</span>
          </button>
          {item && (
            <IconButton
              icon="add"
              label={t.newIn(category.name ?? "")}
              onClick={() => showOverlay({ type: "new-channel", guild, parent: category.id })}
            />
          )}
        </h3>
      )}
      <ul>
        {channels.map((channel) => (
          <li key={channel.id} {...item?.(channel.id)} {...menuOf(channel.id)}>
            <ChannelLink channel={channel} isOpen={open === channel.id} isCollapsed={isCollapsed} />
            <Threads
              parent={channel.id}
              open={openParent === channel.id ? open : undefined}
              isCollapsed={isCollapsed}
            />
          </li>
        ))}
      </ul>
    </section>
  );
});

/** The threads below a channel: those that the person follows, and the open one. */
const Threads = memo(function Threads({
  parent,
  open,
  isCollapsed,
}: {
  parent: Id;
  open: Id | undefined;
  isCollapsed: boolean;
}) {
  const { store } = client;
  const threads = useValue(
    () => [...new Set([...store.followedThreads(parent), ...store.threadsOf(parent).filter(({ id }) => id === open)])],
    [parent, open],
  );
  if (threads.length === 0) return null;
  return (
    <ul className="thread-links">
      {threads.map((thread) => (
        <li key={thread.id} {...menuOf(thread.id)}>
          <ChannelLink channel={thread} isOpen={open === thread.id} isCollapsed={isCollapsed} />
        </li>
      ))}
    </ul>
  );
});

interface ChannelLinkProps {
  channel: Channel;
  isOpen: boolean;
  /** In a collapsed category a channel shows only when it is open or unread. */
  isCollapsed: boolean;
}

const ChannelLink = memo(function ChannelLink({ channel, isOpen, isCollapsed }: ChannelLinkProps) {
  const t = useStrings(channelListStrings);
  const { unread, mentions } = useValue(() => client.store.unread({ channel: channel.id }), [channel.id]);
  const isMuted = useValue(() => client.store.notificationSettings(channel).some(isMuteActive), [channel]);
  const hasDraft = useValue(() => client.drafts.has(channel.id), [channel.id]);
  const name = useValue(() => client.store.titleOf(channel), [channel]);
  const isMentioned = mentions > 0;
  const isNew = unread && !isMuted;
  if (isCollapsed && !isOpen && !isMentioned && !isNew) return null;
  const icon = iconOf(channel);
  const notes = [
    icon === "lock" && t.locked,
    isVoice(channel) && t.voice,
    isForum(channel) && t.forum,
    isMuted && t.muted,
    isMentioned ? t.mentions(mentions) : isNew && t.unread,
    hasDraft && !isOpen && t.draft,
  ].filter(Boolean);
  return (
    <>
      <Link
        to={channelPath(channel)}
        className={`channel ${isNew ? "unread" : ""} ${isMentioned ? "called" : ""} ${isMuted ? "muted" : ""}`}
        aria-current={isOpen ? "page" : undefined}
        draggable={false}
        onClick={(event) => event.ctrlKey || event.metaKey || event.shiftKey || emit("CHANNEL_PRESSED", channel)}
      >
        <Icon name={icon} />
        <span className="name" dir="auto">
          <b>{name}</b>
        </span>
        {channel.nsfw && !channel.thread_metadata && <span className="tag">18+</span>}
        {notes.length > 0 && <span className="hidden">, {notes.join(", ")}</span>}
        {hasDraft && !isOpen && <Icon name="edit" />}
        <Badge of={mentions} />
      </Link>
      <Slot name="channel-link" props={{ channel }} />
    </>
  );
});

interface Group {
  category: Channel | undefined;
  channels: Channel[];
  isFavorites?: true;
}

/** A hidden channel still shows while it or one of its threads has a mention, or is open. */
function isLeftOut(channel: Channel): boolean {
  const { store } = client;
  const calls = ({ id }: Channel) => store.unread({ channel: id }).mentions > 0;
  const hidesMuted = store.guildSettings.get(channel.guild_id ?? "")?.hide_muted_channels;
  const isHidden =
    store.isHidden(channel) || (hidesMuted === true && store.notificationSettings(channel).some(isMuteActive));
  return isHidden && ![channel, ...store.threadsOf(channel.id)].some(calls);
}

/** The favorites stand first, outside their categories. A category goes with the last of its channels that is hidden. */
function groupByCategory(list: readonly Channel[], favorites: readonly Channel[], hidden: readonly Channel[]): Group[] {
  const groups: Group[] = [
    { category: undefined, channels: [], isFavorites: true },
    { category: undefined, channels: [] },
  ];
  for (const channel of list) {
    if (channel.type === ChannelType.category) groups.push({ category: channel, channels: [] });
    else if (!hidden.includes(channel)) groups.at(favorites.includes(channel) ? 0 : -1)?.channels.push(channel);
  }
  return groups.filter(
    ({ category, channels }) =>
      channels.length > 0 || (category && !hidden.some((one) => one.parent_id === category.id)),
  );
}

function isCategory(list: readonly Channel[], id: Id): boolean {
  return list.find((channel) => channel.id === id)?.type === ChannelType.category;
}

function setCollapsed(category: Id, isCollapsed: boolean): void {
  collapsed.update((all) => [...all.filter((id) => id !== category), ...(isCollapsed ? [category] : [])].slice(-500));
}
