import { wait } from "../../core/api/rate-limit";
import { serverNow } from "../../core/clock";
import type { Timeline } from "../../core/history/histories";
import { compareIds, isAfter } from "../../core/model/ids";
import { Permission } from "../../core/model/permissions";
import { type Id, isPost, type Message } from "../../core/model/types";
import { Cell, Computed } from "../../core/reactive";
import { isInboxPath } from "../../core/routes";
import { client } from "../../core/start";
import type { ListHandle } from "../../ui/list/list";
import type { ScrollAnchor, ScrollTarget, Viewport } from "../../ui/list/scroll-position";
import { currentPath } from "../../ui/router";
import { type Divider, firstAfter, nextDivider, ReadTracker } from "./read-tracker";
import { messagesBefore, type Row, RowBuilder } from "./rows";
import { saveAnchor, savedAnchor } from "./scroll-restoration";

/** A scroll destination: a message or time, the first message after one, or a saved anchor. */
type Destination =
  | { readonly to: Id; readonly share: number }
  | { readonly after: Id; readonly share: number }
  | { readonly to: Id; readonly offset: number };

/** New messages that are not on the screen. */
export interface UnreadRange {
  /** They begin behind this one. */
  readonly after: Id;
  /** How many there are at least; `many`: there may be more. */
  readonly count: number;
  readonly many: boolean;
}

/** The next page is requested this many rows before the end of the loaded ones. */
const prefetchRows = 12;
const sliverHeight = 32;
/** Opening a channel waits this long for READY, and then shows the cached messages. */
const syncTimeoutMs = 2000;
/** Cached messages wait this long for missed ones, so that on a quick line the list is drawn once. */
const catchUpTimeoutMs = 100;

/** The state of an open channel: scroll position, read state and unread divider. Nothing is loaded, marked or saved during a jump. */
export class ChannelSession {
  readonly channel: Id;
  readonly rows = new RowBuilder();
  list: ListHandle | null = null;
  /** Undefined until the first messages are there; then where the list begins. */
  readonly opened = new Cell<{ readonly start: ScrollTarget | undefined } | undefined>(undefined);
  /** The "New" divider follows this message. */
  readonly divider = new Cell<Divider>(undefined);
  /** The message that was marked as unread. "New" stands above it, and nothing counts as read until the next visit. */
  readonly marked = new Cell<Id | undefined>(undefined);
  /** The message that a jump has led to. */
  readonly target = new Cell<Id | undefined>(undefined);
  /** When the topmost visible message was sent, unless the list is at its end or its beginning. */
  readonly topTime = new Cell<number | undefined>(undefined);
  readonly above = new Cell<UnreadRange | undefined>(undefined);
  readonly below = new Cell<UnreadRange | "none" | undefined>(undefined);
  readonly #readTracker = new ReadTracker();
  #isSeeking = false;
  /** The visit should have begun at the first unread message, which was not loaded yet. */
  #awaitsUnread = false;
  #catchUps = 0;
  #newest: Id | undefined;
  #last: { rows: readonly Row[]; viewport: Viewport; anchor: ScrollAnchor } | undefined;

  constructor(channel: Id) {
    this.channel = channel;
  }

  /** Loads the messages that the person wants to see first: a linked one, where they were, what is new, or the last ones. */
  async open(message: Id | undefined): Promise<void> {
    const { store, histories } = client;
    const isSynced = () => client.isSynced.get();
    if (!isSynced()) {
      const isClear = until(() => isSynced() || client.connection.get().state === "offline");
      await Promise.race([isClear, wait(syncTimeoutMs)]);
    }
    const isUnread = store.unread({ channel: this.channel }).unread;
    // A post is read from its first message on, however old it is.
    const isUnopenedPost = isPost(store.channels.peek(this.channel)) && !store.readStates.peek(this.channel);
    const loaded = histories.open(this.channel);
    await Promise.race([loaded, wait(catchUpTimeoutMs)]);
    if (!histories.get(this.channel)?.messages.length) await loaded;
    // The server counts one's own message as read only a moment after it was sent.
    const last = histories.get(this.channel)?.messages.at(-1);
    const hasJustWritten =
      last && last.author.id === store.me.get()?.id && Math.abs(serverNow() - Date.parse(last.timestamp)) < 5000;
    if (hasJustWritten) this.#readTracker.caughtUp();
    const upTo = isUnread && !hasJustWritten && !isUnopenedPost ? this.#readUpTo() : null;
    // The line has its place before anything counts as read.
    if (upTo !== null) this.divider.set(upTo);
    const saved = savedAnchor(this.channel);
    const destination: Destination | undefined = message
      ? { to: message, share: 0.5 }
      : saved
        ? { to: saved.key, offset: saved.offset }
        : upTo !== null
          ? { after: upTo, share: 0.25 }
          : isUnopenedPost
            ? { to: this.channel, share: 0.25 }
            : undefined;
    const target = destination && (await this.#find(destination));
    if (message && target) this.target.set(message);
    this.#awaitsUnread = !target && destination !== undefined && "after" in destination;
    this.opened.set({ start: target });
  }

  leave(): void {
    client.histories.leave(this.channel);
  }

  /** Shows a message, or the first one from a moment on. */
  async jumpTo(to: Id): Promise<void> {
    await this.#go({ to, share: 0.5 });
    this.target.set(undefined);
    this.target.set(to);
  }

  /** Shows the first of the new messages, not the last. */
  async goToUnread({ after }: UnreadRange): Promise<void> {
    await this.#go({ after, share: 0.25 });
  }

  async goToEnd(): Promise<void> {
    await client.histories.loadLatest(this.channel);
    this.#readTracker.caughtUp();
    this.list?.scrollTo("end");
  }

  markAllRead(): void {
    this.#readTracker.caughtUp();
    this.marked.set(undefined);
    this.divider.set(undefined);
    client.histories.markAllRead([this.channel]);
    this.above.set(undefined);
  }

  /** Does what a key in features/shortcuts asks for. */
  shortcut(action: string): void {
    const divider = this.marked.get() ? this.#readUpTo() : this.divider.get();
    if (action === "markRead" || action === "escape") {
      this.markAllRead();
      void this.goToEnd();
    } else if (action !== "firstUnread") this.list?.page(action === "pageUp" ? -1 : 1);
    else if (divider) void this.#go({ after: divider, share: 0.25 });
  }

  /** A new message may need the divider above it. */
  onTimeline({ messages, hasNewer, catchUps }: Timeline): void {
    const last = messages.at(-1);
    const before = this.#newest;
    const isLate = catchUps !== this.#catchUps;
    this.#newest = last?.id;
    this.#catchUps = catchUps;
    const upTo = this.#readUpTo();
    const isNews = last && !hasNewer && isAfter(last.id, before) && last.author.id !== client.store.me.get()?.id;
    if (isLate) {
      const read = upTo ?? before;
      if (isNews && read && isAfter(last.id, read)) this.#onMissed(before, read);
      else this.updateReadState();
    } else if (isNews && before) {
      const hasFocus = isReading();
      const isSeen = hasFocus && this.#last?.viewport.atEnd === true;
      this.divider.update((divider) => nextDivider(divider, { last: before, upTo, isSeen, hasFocus }));
    }
  }

  /** Unread messages have come after `before` that nobody saw arrive. They count as read only from their first one on. */
  #onMissed(before: Id | undefined, upTo: Id): void {
    this.#readTracker.jumped();
    this.divider.update((divider) => (isAfter(before, upTo) && divider) || upTo);
    if (this.#awaitsUnread && this.#last?.viewport.atEnd !== false) void this.#go({ after: upTo, share: 0.25 });
    this.#awaitsUnread = false;
    // That viewport ends right above them, and would count as having reached the first.
    this.#last = undefined;
  }

  /** Receives the list's visible range. */
  readonly onViewport = (rows: readonly Row[], viewport: Viewport, anchor: ScrollAnchor): void => {
    if (this.#isSeeking) return;
    this.#last = { rows, viewport, anchor };
    // A row of which only a sliver shows would put its day on the next day's divider.
    const isSliver = anchor !== "end" && anchor.offset > 0 && anchor.offset < sliverHeight;
    const top = viewport.atEnd ? undefined : rows[viewport.first + Number(isSliver)];
    const message = top && ("message" in top ? top.message : "blocked" in top ? top.blocked[0] : undefined);
    this.topTime.set(message && Date.parse(message.timestamp));
    const timeline = client.histories.get(this.channel);
    if (!timeline) return;
    client.histories.follow(this.channel, viewport.atEnd);
    if (!timeline.loading && !timeline.error) {
      if (timeline.hasOlder && viewport.first < prefetchRows) client.histories.loadOlder(this.channel);
      else if (timeline.hasNewer && rows.length - viewport.read < prefetchRows)
        client.histories.loadNewer(this.channel);
    }
    const row =
      anchor === "end"
        ? undefined
        : rows.slice(viewport.first, viewport.first + 2).find(({ key }) => key === anchor.key);
    if (anchor === "end") saveAnchor(this.channel, anchor);
    else if (row && "message" in row) saveAnchor(this.channel, { key: row.message.id, offset: anchor.offset });
    this.updateReadState();
  };

  /** Marks visible messages as read while the window has the focus, and updates the unread bars. */
  readonly updateReadState = (): void => {
    const timeline = client.histories.get(this.channel);
    if (!this.#last || !timeline || this.#isSeeking) return;
    const { rows, viewport } = this.#last;
    const ids = timeline.messages.map(({ id }) => id);
    const first = messagesBefore(rows, viewport.first);
    const last = Math.min(ids.length, messagesBefore(rows, viewport.read + 1)) - 1;
    // The list may report missed messages before `onTimeline` has placed the divider.
    if (isReading() && !this.marked.get() && timeline.catchUps === this.#catchUps)
      this.#read({ ids, hasOlder: timeline.hasOlder, first, last }, viewport.atEnd);
    this.#updateUnread(timeline, ids, first, last, viewport);
  };

  #read(shown: Parameters<ReadTracker["read"]>[0], isAtEnd: boolean): void {
    const read = this.#readTracker.read(shown, this.#readUpTo());
    const isMentioned = (client.store.readStates.peek(this.channel)?.mention_count ?? 0) > 0;
    const seen = read ?? (isAtEnd && isMentioned ? shown.ids.at(-1) : undefined);
    const { channel } = this;
    if (seen) client.histories.markRead(channel, seen);
    else if (
      isHistoryHidden(channel) &&
      shown.ids.length === 0 &&
      (isMentioned || client.store.unread({ channel }).unread)
    )
      client.histories.markAllRead([channel]);
  }

  #updateUnread(
    { messages, hasNewer, hasOlder }: Timeline,
    ids: readonly Id[],
    first: number,
    last: number,
    viewport: Viewport,
  ): void {
    const me = client.store.me.get()?.id;
    const upTo = this.#readUpTo();
    const next = upTo === null ? ids.length : firstAfter(ids, upTo);
    const isAbove = upTo !== null && next < first;
    this.above.set(isAbove ? { after: upTo, count: first - next, many: hasOlder && next === 0 } : undefined);

    const from = Math.max(next, last + 1);
    const unseen = messages.slice(from).filter(({ author }) => author.id !== me);
    const isBeyond =
      hasNewer && upTo !== null && next === ids.length && client.store.unread({ channel: this.channel }).unread;
    const isFar = hasNewer || ids.length - 1 - last > 2;
    if (viewport.atEnd) this.below.set(undefined);
    else if (isBeyond) this.below.set({ after: upTo, count: 0, many: true });
    else if (unseen.length > 0) this.below.set({ after: ids[from - 1] ?? "0", count: unseen.length, many: hasNewer });
    else this.below.set(isFar ? "none" : undefined);
  }

  async #go(destination: Destination): Promise<void> {
    this.#isSeeking = true;
    try {
      const target = await this.#find(destination);
      this.#readTracker.jumped();
      this.list?.scrollTo(target ?? "end");
    } finally {
      this.#isSeeking = false;
    }
  }

  /** Loads the messages around the place that is wanted, unless they are there. Undefined when nothing of it is left. */
  async #find(destination: Destination): Promise<ScrollTarget | undefined> {
    const { store, histories } = client;
    const id = "after" in destination ? destination.after : destination.to;
    const timeline = histories.get(this.channel);
    // A message that is asked for by its id may be among those that a catch-up is about to bring.
    const newest = timeline?.messages.at(-1)?.id;
    const isMissed = "to" in destination && isAfter(id, newest) && isAfter(store.lastMessage(this.channel), newest);
    if (!timeline || isMissed || !covers(timeline, id)) await histories.open(this.channel, id);
    const messages = histories.get(this.channel)?.messages ?? [];
    const ids = messages.map(({ id }) => id);
    const exact = ids.indexOf(id);
    const index = "after" in destination || exact < 0 ? firstAfter(ids, id) : exact;
    const message: Message | undefined = messages[index];
    if (!message || ("offset" in destination && exact < 0)) return undefined;
    const key = this.rows.keyOf(message);
    return "offset" in destination ? { key, offset: destination.offset } : { key, share: destination.share };
  }

  #readUpTo(): Id | null {
    const read = client.store.readStates.peek(this.channel)?.last_message_id;
    return read ?? client.histories.get(this.channel)?.readUpTo ?? null;
  }
}

/** Ends as soon as something is so. */
function until(condition: () => boolean): Promise<void> {
  return new Promise((done) => {
    const value = new Computed(condition);
    const check = () => {
      if (!value.get()) return;
      end();
      done();
    };
    const end = value.subscribe(check);
    check();
  });
}

/** Whether a message or moment lies in what is loaded. */
function covers({ messages, hasOlder, hasNewer }: Timeline, id: Id): boolean {
  const [first, last] = [messages[0], messages.at(-1)];
  if (!first || !last) return !hasOlder && !hasNewer;
  return (!hasOlder || compareIds(first.id, id) <= 0) && (!hasNewer || compareIds(id, last.id) <= 0);
}

/** Whether what is on the screen counts as read. It does not in a background tab, an unfocused window or the inbox. */
export function isReading(): boolean {
  return document.visibilityState === "visible" && document.hasFocus() && !isInboxPath(currentPath.get());
}

/** Whether the person sees only the messages that arrive while they look. */
export function isHistoryHidden(channel: Id): boolean {
  const held = client.store.permissions({ channel });
  return held !== 0n && !(held & Permission.readHistory);
}
