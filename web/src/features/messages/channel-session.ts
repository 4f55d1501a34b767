import { serverNow } from "../../core/clock";
import type { Timeline } from "../../core/history/histories";
import { compareIds, isAfter } from "../../core/model/ids";
import type { Id, Message } from "../../core/model/types";
import { Cell, Derived } from "../../core/reactive";
import { client } from "../../core/start";
import type { ListHandle } from "../../ui/list/list";
import type { Place, Sight, Target } from "../../ui/list/scroll-position";
import { firstAfter, type Line, lineAfter, Reading } from "./read-tracker";
import { messagesBefore, type Row, Rows } from "./rows";
import { keepPlace, placeIn } from "./scroll-restoration";

/** Where somebody wants to go: to a message or a moment, to the first message behind one, or to a kept place. */
type Wish =
  | { readonly to: Id; readonly share: number }
  | { readonly after: Id; readonly share: number }
  | { readonly to: Id; readonly offset: number };

/** New messages that are not on the screen. */
export interface News {
  /** They begin behind this one. */
  readonly after: Id;
  /** How many there are at least; `many`: there may be more. */
  readonly count: number;
  readonly many: boolean;
}

/** So many rows before an end of what is loaded, the next page is asked for. */
const ahead = 12;
/** So long a visit waits for the server to say what is new. Whoever has a slow line reads meanwhile what an earlier visit has left. */
const patience = 2000;

/**
 * One stay in a channel, from opening to leaving: where the person stands, what they have read, and the line above what is new. While a jump is
 * under way nothing is loaded, read or kept.
 */
export class Visit {
  readonly channel: Id;
  readonly rows = new Rows();
  list: ListHandle | null = null;
  /** Undefined until the first messages are there; then where the list begins. */
  readonly opened = new Cell<{ readonly start: Target | undefined } | undefined>(undefined);
  /** "New" stands behind this message. */
  readonly line = new Cell<Line>(undefined);
  /** The message that was marked as unread. "New" stands above it, and nothing counts as read until the next visit. */
  readonly marked = new Cell<Id | undefined>(undefined);
  /** The message that a jump has led to. */
  readonly target = new Cell<Id | undefined>(undefined);
  readonly above = new Cell<News | undefined>(undefined);
  readonly below = new Cell<News | "none" | undefined>(undefined);
  readonly #reading = new Reading();
  #isSeeking = false;
  /** New messages are about to come that were written before the visit. */
  #isLate = false;
  #newest: Id | undefined;
  #last: { rows: readonly Row[]; sight: Sight; place: Place } | undefined;

  constructor(channel: Id) {
    this.channel = channel;
  }

  /** Loads the messages that the person wants to see first: a linked one, where they were, what is new, or the last ones. */
  async open(message: Id | undefined): Promise<void> {
    const { store, histories } = client;
    const isTold = () => client.isTold.get();
    if (!isTold()) {
      const isClear = until(() => isTold() || client.line.get().state === "offline");
      await Promise.race([isClear, new Promise((late) => setTimeout(late, patience))]);
      void until(isTold).then(() => {
        this.#isLate = this.opened.get() !== undefined && store.unread({ channel: this.channel }).unread;
      });
    }
    const isUnread = store.unread({ channel: this.channel }).unread;
    await histories.open(this.channel);
    // The server counts one's own message as read only a moment after it was sent.
    const last = histories.get(this.channel)?.messages.at(-1);
    const hasJustWritten =
      last && last.author.id === store.me.get()?.id && Math.abs(serverNow() - Date.parse(last.timestamp)) < 5000;
    if (hasJustWritten) this.#reading.joined();
    const upTo = isUnread && !hasJustWritten ? this.#readUpTo() : null;
    // The line has its place before anything counts as read.
    if (upTo !== null) this.line.set(upTo);
    const kept = placeIn(this.channel);
    const wish: Wish | undefined = message
      ? { to: message, share: 0.5 }
      : kept
        ? { to: kept.key, offset: kept.offset }
        : upTo !== null
          ? { after: upTo, share: 0.25 }
          : undefined;
    const target = wish && (await this.#find(wish));
    if (message && target) this.target.set(message);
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
  async goToNews({ after }: News): Promise<void> {
    await this.#go({ after, share: 0.25 });
  }

  async goToEnd(): Promise<void> {
    await client.histories.latest(this.channel);
    this.#reading.joined();
    this.list?.go("end");
  }

  markAllRead(): void {
    this.#reading.joined();
    this.marked.set(undefined);
    this.line.set(undefined);
    client.histories.seenAll([this.channel]);
    this.above.set(undefined);
  }

  /** Does what a key in features/shortcuts asks for. */
  shortcut(action: string): void {
    const line = this.marked.get() ? this.#readUpTo() : this.line.get();
    if (action === "markRead") {
      this.markAllRead();
      void this.goToEnd();
    } else if (action !== "firstUnread") this.list?.page(action === "pageUp" ? -1 : 1);
    else if (line) void this.#go({ after: line, share: 0.25 });
  }

  /** The timeline has changed: a new message may want a line above it. */
  arrived({ messages, hasNewer }: Timeline): void {
    const last = messages.at(-1);
    const before = this.#newest;
    this.#newest = last?.id;
    if (!last || !before || hasNewer || !isAfter(last.id, before) || last.author.id === client.store.me.get()?.id)
      return;
    if (this.#isLate) {
      this.#isLate = false;
      this.#reading.jumped();
      this.line.update((line) => line ?? this.#readUpTo() ?? undefined);
      return;
    }
    const hasFocus = isLookedAt();
    const isSeen = hasFocus && this.#last?.sight.atEnd === true;
    this.line.update((line) => lineAfter(line, { last: before, upTo: this.#readUpTo(), isSeen, hasFocus }));
  }

  /** The list says what is on the screen. */
  readonly saw = (rows: readonly Row[], sight: Sight, place: Place): void => {
    if (this.#isSeeking) return;
    this.#last = { rows, sight, place };
    const timeline = client.histories.get(this.channel);
    if (!timeline) return;
    client.histories.follow(this.channel, sight.atEnd);
    if (!timeline.loading && !timeline.error) {
      if (timeline.hasOlder && sight.first < ahead) client.histories.older(this.channel);
      else if (timeline.hasNewer && rows.length - sight.read < ahead) client.histories.newer(this.channel);
    }
    const row =
      place === "end" ? undefined : rows.slice(sight.first, sight.first + 2).find(({ key }) => key === place.key);
    if (place === "end") keepPlace(this.channel, place);
    else if (row && "message" in row) keepPlace(this.channel, { key: row.message.id, offset: place.offset });
    this.look();
  };

  /** Counts as read what is on the screen while the window has the focus, and says what is new elsewhere. */
  readonly look = (): void => {
    const timeline = client.histories.get(this.channel);
    if (!this.#last || !timeline || this.#isSeeking) return;
    const { rows, sight } = this.#last;
    const ids = timeline.messages.map(({ id }) => id);
    const first = messagesBefore(rows, sight.first);
    const last = Math.min(ids.length, messagesBefore(rows, sight.read + 1)) - 1;
    if (isLookedAt() && !this.marked.get()) this.#read({ ids, hasOlder: timeline.hasOlder, first, last }, sight.atEnd);
    this.#tellNews(timeline, ids, first, last, sight);
  };

  #read(shown: Parameters<Reading["read"]>[0], isAtEnd: boolean): void {
    const read = this.#reading.read(shown, this.#readUpTo());
    const isCalled = (client.store.readStates.peek(this.channel)?.mention_count ?? 0) > 0;
    const seen = read ?? (isAtEnd && isCalled ? shown.ids.at(-1) : undefined);
    if (seen) client.histories.seen(this.channel, seen);
  }

  #tellNews(
    { messages, hasNewer, hasOlder }: Timeline,
    ids: readonly Id[],
    first: number,
    last: number,
    sight: Sight,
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
    if (sight.atEnd) this.below.set(undefined);
    else if (isBeyond) this.below.set({ after: upTo, count: 0, many: true });
    else if (unseen.length > 0) this.below.set({ after: ids[from - 1] ?? "0", count: unseen.length, many: hasNewer });
    else this.below.set(isFar ? "none" : undefined);
  }

  async #go(wish: Wish): Promise<void> {
    this.#isSeeking = true;
    try {
      const target = await this.#find(wish);
      this.#reading.jumped();
      this.list?.go(target ?? "end");
    } finally {
      this.#isSeeking = false;
    }
  }

  /** Loads the messages around the place that is wanted, unless they are there. Undefined when nothing of it is left. */
  async #find(wish: Wish): Promise<Target | undefined> {
    const { histories } = client;
    const id = "after" in wish ? wish.after : wish.to;
    const timeline = histories.get(this.channel);
    if (!timeline || !covers(timeline, id)) await histories.open(this.channel, id);
    const messages = histories.get(this.channel)?.messages ?? [];
    const ids = messages.map(({ id }) => id);
    const exact = ids.indexOf(id);
    const index = "after" in wish || exact < 0 ? firstAfter(ids, id) : exact;
    const message: Message | undefined = messages[index];
    if (!message || ("offset" in wish && exact < 0)) return undefined;
    const key = this.rows.keyOf(message);
    return "offset" in wish ? { key, offset: wish.offset } : { key, share: wish.share };
  }

  #readUpTo(): Id | null {
    const read = client.store.readStates.peek(this.channel)?.last_message_id;
    return read ?? client.histories.get(this.channel)?.readUpTo ?? null;
  }
}

/** Ends as soon as something is so. */
function until(isSo: () => boolean): Promise<void> {
  return new Promise((done) => {
    const value = new Derived(isSo);
    const look = () => {
      if (!value.get()) return;
      end();
      done();
    };
    const end = value.watch(look);
    look();
  });
}

/** Whether a message or moment lies in what is loaded. */
function covers({ messages, hasOlder, hasNewer }: Timeline, id: Id): boolean {
  const [first, last] = [messages[0], messages.at(-1)];
  if (!first || !last) return !hasOlder && !hasNewer;
  return (!hasOlder || compareIds(first.id, id) <= 0) && (!hasNewer || compareIds(id, last.id) <= 0);
}

/** Whether somebody can see the page: a tab in the background, or a window behind another, reads nothing. */
export function isLookedAt(): boolean {
  return document.visibilityState === "visible" && document.hasFocus();
}
