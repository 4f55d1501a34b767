import { inboxStrings } from "strings/inbox";
import { ApiError } from "../../core/api/api";
import { listedChannels, listedGuilds, needsReading } from "../../core/channel-order";
import { getStrings } from "../../core/i18n/strings";
import { markUnread } from "../../core/mark-unread";
import type { Channel, Id } from "../../core/model/types";
import { Cell } from "../../core/reactive";
import { client } from "../../core/start";
import { isFavorite } from "../../core/store/favorites";
import { announce } from "../../ui/announcer";
import { askToConfirm } from "../../ui/confirm-button";
import { tryOrToast } from "../../ui/toast";
import { channelsWithHits, hitCount } from "./keyword-hits";
import { closeConversation, conversationPath, openChannel, showPath } from "./navigation";

const groups = ["called", "threads", "favorites", "channels"] as const;
type Group = (typeof groups)[number];

function groupOf(channel: Channel): Group {
  const { store } = client;
  if (!channel.guild_id || store.unread({ channel: channel.id }).mentions + hitCount(channel.id) > 0) return "called";
  if (channel.thread_metadata) return "threads";
  return isFavorite(store.settings.get(), channel.id) ? "favorites" : "channels";
}

const held = new Cell<{ readonly id: Id; readonly group: Group } | undefined>(undefined);

/** Keeps the open channel in its row, although a reply marks it as read. */
export function holdRow(channel: Channel | undefined): void {
  held.set(channel && { id: channel.id, group: groupOf(channel) });
}

/** The unread channels of all communities, by urgency and then in the order of the sidebars. */
export function unreadGroups(): { group: Group; channels: Channel[] }[] {
  const open = held.get();
  const all = [...new Set([...listedGuilds().flatMap(listedChannels), ...channelsWithHits()])].filter(
    (channel) => channel.id === open?.id || needsReading(channel) || hitCount(channel.id) > 0,
  );
  // Hits may load after the first row has opened.
  const shownIn = (one: Channel) => (one.id === open?.id && !hitCount(one.id) ? open.group : groupOf(one));
  return groups
    .map((group) => ({ group, channels: all.filter((channel) => shownIn(channel) === group) }))
    .filter(({ channels }) => channels.length > 0);
}

const unreadChannels = () => unreadGroups().flatMap(({ channels }) => channels);

/** One marking as read: the conversation that it closed, and the read states that it replaced. */
interface Step {
  readonly left: Channel | undefined;
  readonly before: readonly { id: Id; mark: Id; mentions: number }[];
}

/** What can be undone during this visit, the latest last. */
export const undoSteps = new Cell<readonly Step[]>([]);

/** Marks channels as read. If the open one is among them, the next in the list opens. */
export function markRead(ids: readonly Id[]): void {
  const { store } = client;
  const open = openChannel();
  const all = unreadChannels();
  const isLeaving = open !== undefined && ids.includes(open);
  const before = ids.flatMap((id) => {
    const { unread, mentions } = store.unread({ channel: id });
    // An ack cannot name "no message", but the channel's id comes before all of them.
    return unread || hitCount(id) > 0 ? { id, mark: store.readUpTo(id) ?? id, mentions } : [];
  });
  undoSteps.update((steps) => [...steps, { left: isLeaving ? store.channels.peek(open) : undefined, before }]);
  client.histories.markAllRead(ids);
  announce(getStrings(inboxStrings).marked);
  if (!isLeaving) return;
  const index = all.findIndex(({ id }) => id === open);
  const next = [...all.slice(index + 1), ...all].find(({ id }) => !ids.includes(id));
  if (next) showPath(conversationPath(next));
  else closeConversation();
}

export function confirmMarkAllRead(): void {
  const t = getStrings(inboxStrings);
  const ids = unreadChannels().map(({ id }) => id);
  if (ids.length > 0) askToConfirm(t.markAllHint, { title: t.markAllRead, onConfirm: () => markRead(ids) });
}

/** Takes back the latest `markRead`, and returns to the conversation that it closed. */
export function undoMarkRead(): void {
  const step = undoSteps.get().at(-1);
  if (!step) return;
  const exists = ({ id }: { id: Id }) => client.store.channels.peek(id);
  void tryOrToast(getStrings(inboxStrings).notUndone, async () => {
    undoSteps.update((steps) => steps.filter((one) => one !== step));
    try {
      // One at a time, because "Mark all as read" may have covered hundreds.
      for (const { id, mark, mentions } of step.before.filter(exists)) await markUnread(id, mark, mentions);
    } catch (error) {
      // Only the step knows the former marks. A refused one goes, because it would block the earlier ones.
      const isTransient = error instanceof ApiError && (error.status === 0 || error.status >= 429);
      if (isTransient) undoSteps.update((steps) => [...steps, step]);
      throw error;
    }
  });
  if (step.left && exists(step.left)) showPath(conversationPath(step.left));
}
