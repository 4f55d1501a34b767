import { channelListWords } from "words/channelList";
import { announce } from "../../core/event-bus";
import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id, isVoice } from "../../core/model/types";
import { show } from "../../core/overlays";
import { readList, remembered } from "../../core/persisted";
import { channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { isMuting } from "../../core/store/muting";
import { Button, Tool } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { contextMenu } from "../../ui/press";
import { useOrder } from "../../ui/sortable";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Slot } from "../slots/slots";
import { iconOf } from "./kind";

/** The categories that are folded in this browser. */
const folded = remembered<readonly Id[]>("folded", [], readList);

const menuOf = (id: Id) => contextMenu((at) => show({ what: "channel-menu", id, at }));

/** The channels of a community that the person may view. `isPage`: nothing else is on the screen. */
export function ChannelList({ guild, open, isPage }: { guild: Id; open: Id | undefined; isPage: boolean }) {
  const words = useWords(channelListWords);
  const list = useValue(() => client.store.channelsOf(guild), [guild]);
  const closed = useValue(() => folded.get(), []);
  const manages = useValue(() => Boolean(client.store.permissions({ guild }) & Permission.manageChannels), [guild]);
  const isHere = useValue(() => !client.store.guilds.get(guild)?.unavailable, [guild]);
  const item = useOrder({
    move: (id, spot, other) =>
      import("./reorder").then(({ arrangeChannels, moved }) => arrangeChannels(guild, moved(list, id, spot, other))),
    takes: (id, other) => isCategory(list, id) && !isCategory(list, other),
    step: (id, by) =>
      import("./reorder").then(({ arrangeChannels, stepped }) => arrangeChannels(guild, stepped(list, id, by))),
  });
  const groups = grouped(list);

  return (
    <nav className="channels" aria-label={words.channels}>
      {groups.map(({ category, channels }) => {
        const isFolded = category !== undefined && closed.includes(category.id);
        return (
          <section key={category?.id ?? ""} aria-label={category?.name ?? undefined}>
            {category && (
              <h3 aria-level={isPage ? 2 : undefined} {...(manages ? item(category.id) : {})} {...menuOf(category.id)}>
                <button type="button" aria-expanded={!isFolded} onClick={() => fold(category.id, !isFolded)}>
                  <Icon name="down" />
                  <span dir="auto">{category.name}</span>
                </button>
                {manages && (
                  <Tool
                    icon="add"
                    label={words.newIn(category.name ?? "")}
                    onClick={() => show({ what: "new-channel", guild, parent: category.id })}
                  />
                )}
              </h3>
            )}
            <ul>
              {channels.map((channel) => (
                <li key={channel.id} {...(manages ? item(channel.id) : {})} {...menuOf(channel.id)}>
                  <ChannelLink channel={channel} isOpen={open === channel.id} isFolded={isFolded} />
                  <Threads parent={channel.id} open={open} isFolded={isFolded} />
                </li>
              ))}
            </ul>
          </section>
        );
      })}
      {isHere && list.every(({ type }) => type === ChannelType.category) && (
        <div className="nothing">
          <b>{words.none}</b>
          <p>{words.noneHint}</p>
          {manages && (
            <Button kind="plain" icon="add" onClick={() => show({ what: "new-channel", guild })}>
              {words.makeFirst}
            </Button>
          )}
        </div>
      )}
    </nav>
  );
}

/** The threads below a channel: those that the person follows, and the open one. */
function Threads({ parent, open, isFolded }: { parent: Id; open: Id | undefined; isFolded: boolean }) {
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
          <ChannelLink channel={thread} isOpen={open === thread.id} isFolded={isFolded} />
        </li>
      ))}
    </ul>
  );
}

interface ChannelLinkProps {
  channel: Channel;
  isOpen: boolean;
  /** Its category is folded: it shows only when it is open or calls the person. */
  isFolded: boolean;
}

function ChannelLink({ channel, isOpen, isFolded }: ChannelLinkProps) {
  const words = useWords(channelListWords);
  const { unread, mentions } = useValue(() => client.store.unread({ channel: channel.id }), [channel.id]);
  const isMuted = useValue(() => client.store.choicesFor(channel).some(isMuting), [channel]);
  const hasDraft = useValue(() => client.drafts.has(channel.id), [channel.id]);
  const calls = mentions > 0;
  const isNew = unread && !isMuted;
  if (isFolded && !isOpen && !calls && !isNew) return null;
  const icon = iconOf(channel);
  const notes = [
    icon === "lock" && words.locked,
    isVoice(channel) && words.voice,
    isMuted && words.muted,
    calls ? words.mentions(mentions) : isNew && words.unread,
    hasDraft && !isOpen && words.draft,
  ].filter(Boolean);
  return (
    <>
      <Link
        to={channelAddress(channel)}
        className={`channel ${isNew ? "unread" : ""} ${calls ? "called" : ""} ${isMuted ? "muted" : ""}`}
        aria-current={isOpen ? "page" : undefined}
        draggable={false}
        onClick={(event) => event.ctrlKey || event.metaKey || event.shiftKey || announce("CHANNEL_PRESSED", channel)}
      >
        <Icon name={icon} />
        <span className="name" dir="auto">
          <b>{channel.name}</b>
        </span>
        {notes.length > 0 && <span className="hidden">, {notes.join(", ")}</span>}
        {hasDraft && !isOpen && <Icon name="edit" />}
        {calls && (
          <span className="count" aria-hidden="true">
            {mentions > 99 ? "99+" : mentions}
          </span>
        )}
      </Link>
      <Slot name="channel-link" props={{ channel }} />
    </>
  );
}

interface Group {
  category: Channel | undefined;
  channels: Channel[];
}

function grouped(list: readonly Channel[]): Group[] {
  const groups: Group[] = [{ category: undefined, channels: [] }];
  for (const channel of list) {
    if (channel.type === ChannelType.category) groups.push({ category: channel, channels: [] });
    else groups.at(-1)?.channels.push(channel);
  }
  return groups.filter(({ category, channels }) => category || channels.length > 0);
}

function isCategory(list: readonly Channel[], id: Id): boolean {
  return list.find((channel) => channel.id === id)?.type === ChannelType.category;
}

function fold(category: Id, isFolded: boolean): void {
  folded.update((all) => [...all.filter((id) => id !== category), ...(isFolded ? [category] : [])].slice(-500));
}
