import { type Api, ApiError } from "../api/api";
import { isAfter } from "../model/ids";
import type { Id, Message } from "../model/types";
import { Derived, together, type Value } from "../reactive";
import { markRead } from "../store/events";
import type { Memory } from "../store/memory-store";
import { type Block, changed, emptyBlock, messageOf, mostMessages, replaced, withNewer, withOlder } from "./block";
import { ChannelHistory } from "./channel-history";
import { Ephemeral } from "./ephemeral";
import type { Histories, Timeline } from "./histories";
import { forgetfulHistoryKeep, type HistoryKeep } from "./history-storage";
import { isWhole, type LogAnswer, loggedEvent, type Place } from "./log";
import { Reading } from "./read-acks";

export interface HistoryWorld {
  readonly api: Api;
  readonly store: Memory;
  /** The messages with what was done here and is not stored there yet. */
  overlay(channel: Id, messages: readonly Message[]): readonly Message[];
  /** Messages came from the server, with people who may not be known. */
  loaded(channel: Id, messages: readonly Message[]): void;
  /** Somebody looks at the channel from now on, or after a lost session again. */
  opened(channel: Id): void;
}

const pageSize = 50;
/** So many channels that were left are kept up to date, for whoever comes back. */
const mostLeft = 10;
/** So many messages of a channel are kept for the next visit. */
const mostKept = 100;

type Page = { before?: Id; after?: Id; around?: Id };
type Answers = { channels: (({ id: Id } & LogAnswer) | { id: Id; error: unknown })[] };

/** The histories of all channels that were opened; asks the server for pages, and for what was missed. */
export class ChannelHistories implements Histories {
  readonly #world: HistoryWorld;
  readonly #histories = new Map<Id, ChannelHistory>();
  readonly #timelines = new Map<Id, Derived<Timeline | undefined>>();
  readonly #reading: Reading;
  readonly ephemeral = new Ephemeral();
  #keep: HistoryKeep = forgetfulHistoryKeep;
  /** Up to where each channel is kept. */
  readonly #kept = new Map<Id, Block>();
  /** Those that are not on the screen, the last one left at the end. */
  readonly #left = new Set<Id>();

  constructor(world: HistoryWorld) {
    this.#world = world;
    this.#reading = new Reading(world.api);
  }

  get(channel: Id): Timeline | undefined {
    return this.timeline(channel).get();
  }

  timeline(channel: Id): Value<Timeline | undefined> {
    let timeline = this.#timelines.get(channel);
    if (!timeline) {
      timeline = new Derived(() => this.#compose(channel));
      this.#timelines.set(channel, timeline);
    }
    return timeline;
  }

  async open(channel: Id, around?: Id): Promise<void> {
    const history = this.#find(channel);
    // The line above the new messages stands where it was when the person came.
    if (this.#left.delete(channel) || !history.block) history.readUpTo = this.#world.store.readUpTo(channel);
    this.#world.opened(channel);
    if (around) return this.#restart(channel, history, { around });
    if (history.block) return history.show({});
    const kept = await this.#keep.get(channel).catch(() => undefined);
    if (history.block || history.shown.get()?.loading) return;
    if (!kept) return this.#restart(channel, history, {});
    this.#world.loaded(channel, kept.messages);
    history.restore(kept);
    if (!this.#isUpToDate(channel, history)) await this.#catchUp([channel]);
  }

  async older(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    const first = history?.block?.messages[0];
    if (!history || !first || !history.block?.hasOlder || history.shown.get()?.loading) return;
    await this.#load(channel, history, "older", { before: first.id }, (block, page) =>
      withOlder(block, page, page.length === pageSize),
    );
  }

  async newer(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    const last = history?.block?.messages.at(-1);
    if (!history || !last || !history.block?.hasNewer || history.shown.get()?.loading) return;
    await this.#load(channel, history, "newer", { after: last.id }, (block, page) =>
      withNewer(block, page, page.length === pageSize),
    );
  }

  async latest(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    if (!history) return this.open(channel);
    if (history.block?.hasNewer !== false) await this.#restart(channel, history, {});
  }

  async retry(channel: Id): Promise<void> {
    await this.#histories.get(channel)?.again?.();
  }

  amend({ id, channel_id }: Message, change: Partial<Message>): void {
    const history = this.#histories.get(channel_id);
    if (history?.block) history.setBlock(replaced(history.block, id, (message) => ({ ...message, ...change })));
  }

  seen(channel: Id, message: Id): void {
    const { store } = this.#world;
    const block = this.#histories.get(channel)?.block;
    const last = store.heads.peek(channel)?.last ?? null;
    if (this.ephemeral.peek(channel)?.some(({ id }) => id === message)) {
      // The server knows only the stored message above it.
      const above = block?.messages.findLast(({ id }) => isAfter(message, id));
      if (above) this.seen(channel, above.id);
      return;
    }
    // The newest one that is there may not be the last one that was: nothing behind it is left to be read.
    const isEnd = block?.hasNewer === false && block.messages.at(-1)?.id === message;
    const read = isEnd && last && isAfter(last, message) ? last : message;
    const state = store.readStates.peek(channel);
    const isNews = isAfter(read, state?.last_message_id);
    if (!isNews && !state?.mention_count) return;
    const newest = isNews ? read : (state?.last_message_id ?? read);
    markRead(store, channel, newest);
    this.#reading.mark(channel, newest);
  }

  seenAll(channels: readonly Id[]): void {
    together(() => {
      for (const channel of channels) {
        const last = this.#world.store.heads.peek(channel)?.last;
        if (!last) continue;
        markRead(this.#world.store, channel, last);
        this.#reading.mark(channel, last);
      }
    });
  }

  follow(channel: Id, following: boolean): void {
    const history = this.#histories.get(channel);
    if (history) history.following = following;
  }

  leave(channel: Id): void {
    this.#left.delete(channel);
    this.#left.add(channel);
    for (const oldest of [...this.#left].slice(0, -mostLeft)) this.#forget(oldest);
  }

  /** Takes in an event of the gateway. */
  take(t: string, d: unknown): void {
    this.ephemeral.take(t, d as Message);
    const event = loggedEvent(t, d);
    const history = event && this.#histories.get(event.d.channel_id);
    if (event && history?.take(event, this.#me)) void this.#catchUp([event.d.channel_id]);
    if (event || t !== "MESSAGE_DELETE") return;
    // After an owner's death, a retraction has no number.
    const { id, channel_id } = d as Message;
    if (this.#histories.get(channel_id)?.retract(id, this.#me)) void this.#catchUp([channel_id]);
  }

  /** Shows what is known to have happened, if its event has not come yet. */
  know(t: string, d: unknown): void {
    const event = loggedEvent(t, d);
    const history = event && this.#histories.get(event.d.channel_id);
    const block = history?.block;
    if (!event || !block) return;
    // A message that is there came with more than its author's browser knows of it.
    if (t === "MESSAGE_CREATE" && block.messages.some(({ id }) => id === messageOf(event))) return;
    history.setBlock(changed(block, event, this.#me, history.following));
  }

  /** A new session has begun: asks what happened in the channels that stand elsewhere than when they were last heard of. */
  async renewed(): Promise<void> {
    const changed: Id[] = [];
    for (const [channel, history] of this.#histories) {
      if (!history.block) continue;
      if (!this.#world.store.heads.peek(channel)) {
        this.#forget(channel);
        continue;
      }
      // The read position from an earlier visit may be long out of date.
      if (history.isKept) history.readUpTo = this.#world.store.readUpTo(channel);
      if (!this.#left.has(channel)) this.#world.opened(channel);
      if (!this.#isUpToDate(channel, history)) changed.push(channel);
    }
    this.#reading.flush();
    await this.#catchUp(changed.filter((channel) => !this.#left.has(channel)));
    await this.#catchUp(changed.filter((channel) => this.#left.has(channel)));
  }

  /** Repeats requests that failed for want of a line or a node: in a quiet channel no later event would show the gap. */
  async repair(): Promise<void> {
    const all = [...this.#histories];
    const failed = all.filter(([channel, { shown }]) => {
      const error = shown.get()?.error;
      return !this.#left.has(channel) && error instanceof ApiError && (error.status === 0 || error.status >= 500);
    });
    await Promise.all([
      this.#catchUp(all.flatMap(([channel, { isBehind }]) => (isBehind ? [channel] : []))),
      ...failed.map(([channel]) => this.retry(channel)),
    ]);
  }

  /** Begins with what somebody who has logged in has read before. */
  enter(keep: HistoryKeep): void {
    this.#keep = keep;
  }

  /** They have logged out. */
  clear(): void {
    this.#keep = forgetfulHistoryKeep;
    this.#kept.clear();
    this.ephemeral.clear();
    for (const channel of [...this.#histories.keys()]) this.#forget(channel);
  }

  /** Keeps the end of each channel that was opened for the next visit, if it has changed. */
  save(): void {
    for (const [channel, { block, place }] of this.#histories) {
      if (!block || block.hasNewer || this.#kept.get(channel) === block) continue;
      this.#kept.set(channel, block);
      const messages = block.messages.slice(-mostKept);
      const hasOlder = block.hasOlder || messages.length < block.messages.length;
      this.#keep.put(channel, { messages, hasOlder, place }).catch(() => {});
    }
  }

  /** Tells the server at once what was read. */
  flush(): void {
    this.#reading.flush();
  }

  get #me(): Id {
    return this.#world.store.me.get()?.id ?? "";
  }

  #compose(channel: Id): Timeline | undefined {
    const history = this.#find(channel);
    const shown = history.shown.get();
    if (!shown) return undefined;
    return {
      ...shown,
      messages: this.#world.overlay(channel, this.ephemeral.among(channel, shown)),
      readUpTo: history.readUpTo,
    };
  }

  #find(channel: Id): ChannelHistory {
    return this.#histories.get(channel) ?? this.#make(channel);
  }

  #make(channel: Id): ChannelHistory {
    const history = new ChannelHistory(this.#head(channel));
    this.#histories.set(channel, history);
    return history;
  }

  #forget(channel: Id): void {
    const history = this.#histories.get(channel);
    history?.restart(this.#head(channel));
    history?.shown.set(undefined);
    this.#histories.delete(channel);
    this.#timelines.delete(channel);
    this.#left.delete(channel);
  }

  #isUpToDate(channel: Id, { place }: ChannelHistory): boolean {
    const { seq, epoch } = this.#head(channel);
    return seq === place.seq && epoch === place.epoch;
  }

  #head(channel: Id): Place {
    return this.#world.store.heads.peek(channel) ?? { epoch: 0, seq: 0 };
  }

  #restart(channel: Id, history: ChannelHistory, page: Page): Promise<void> {
    history.restart(this.#head(channel));
    return this.#load(channel, history, "around", page, (_, messages) => {
      if (!page.around) return { messages, hasOlder: messages.length === pageSize, hasNewer: false };
      const older = messages.filter(({ id }) => isAfter(page.around, id)).length;
      const half = Math.floor(pageSize / 2);
      return { messages, hasOlder: older === half, hasNewer: messages.length - older === pageSize - half };
    });
  }

  async #load(
    channel: Id,
    history: ChannelHistory,
    loading: Timeline["loading"],
    page: Page,
    join: (block: Block, messages: readonly Message[]) => Block,
  ): Promise<void> {
    const { generation } = history;
    history.show({ loading, error: null });
    history.begin();
    let outcome: Partial<Timeline> = { loading: null };
    try {
      const messages = await this.#page(channel, page);
      together(() => {
        if (generation !== history.generation) return;
        history.brought(messages);
        history.setBlock(join(history.block ?? emptyBlock, messages));
        history.again = undefined;
      });
    } catch (error) {
      history.again = () => this.#load(channel, history, loading, page, join);
      outcome = { loading: null, error: error instanceof Error ? error : new Error(String(error)) };
    } finally {
      together(() => {
        if (generation === history.generation) history.show(outcome);
        this.#end(channel, history);
      });
      this.save();
    }
  }

  async #page(channel: Id, page: Page, limit = pageSize): Promise<Message[]> {
    const messages = await this.#world.api.get<Message[]>(`/channels/${channel}/messages`, { ...page, limit });
    this.#world.loaded(channel, messages);
    return messages.reverse();
  }

  #end(channel: Id, history: ChannelHistory): void {
    const { unsure, gap } = history.end(this.#me);
    if (gap) void this.#catchUp([channel]);
    for (const id of unsure) void this.#reload(channel, history, id);
  }

  async #reload(channel: Id, history: ChannelHistory, id: Id): Promise<void> {
    history.begin();
    try {
      const message = await this.#world.api.get<Message>(`/channels/${channel}/messages/${id}`);
      history.brought([message]);
      history.renew(id, message);
    } catch (error) {
      if (error instanceof ApiError && error.status === 404) history.renew(id, undefined);
    } finally {
      this.#end(channel, history);
    }
  }

  /** Asks the logs of these channels what came after what is known. */
  async #catchUp(channels: readonly Id[]): Promise<void> {
    const asked = channels.flatMap((id) => {
      const history = this.#histories.get(id);
      return history ? [{ id, history, place: history.place, generation: history.generation }] : [];
    });
    if (asked.length === 0) return;
    for (const { history } of asked) {
      history.isBehind = false;
      history.begin();
    }
    const anew: typeof asked = [];
    try {
      const wishes = asked.map(({ id, place }) => ({ id, after_seq: place.seq, epoch: place.epoch }));
      const answers = await this.#world.api.post<Answers>("/channels/events", { channels: wishes });
      for (const one of asked) {
        const answer = answers.channels.find(({ id }) => id === one.id);
        if (one.generation !== one.history.generation || !answer) continue;
        if ("error" in answer) this.#forget(one.id);
        else if (isWhole(answer, one.place)) this.#caughtUp(one.id, one.history, answer);
        else anew.push(one);
      }
    } catch {
      for (const { history } of asked) history.isBehind = true;
    } finally {
      together(() => {
        for (const { id, history } of asked) this.#end(id, history);
      });
    }
    await Promise.all(anew.map(({ id, history }) => this.#loadAnew(id, history)));
  }

  #caughtUp(channel: Id, history: ChannelHistory, answer: LogAnswer): void {
    const written = answer.events.filter(({ t }) => t === "MESSAGE_CREATE");
    this.#world.loaded(
      channel,
      written.map(({ d }) => d as unknown as Message),
    );
    history.caughtUp(answer);
  }

  /** Loads all that is shown once more, so that the reader stays where they are. */
  async #loadAnew(channel: Id, history: ChannelHistory): Promise<void> {
    const { block } = history;
    const first = block?.messages[0];
    if (!block || !first || history.isKept) return this.#restart(channel, history, {});
    history.restart(this.#head(channel));
    const { generation } = history;
    history.show({ error: null });
    history.begin();
    try {
      const messages: Message[] = [];
      let page: Message[];
      do {
        page = await this.#page(channel, { after: messages.at(-1)?.id ?? String(BigInt(first.id) - 1n) }, 100);
        messages.push(...page);
      } while (page.length === 100 && messages.length < mostMessages);
      if (generation !== history.generation) return;
      history.brought(messages);
      history.setBlock({ messages, hasOlder: block.hasOlder, hasNewer: page.length === 100 });
    } catch (error) {
      history.again = () => this.#loadAnew(channel, history);
      history.show({ error: error instanceof Error ? error : new Error(String(error)) });
    } finally {
      this.#end(channel, history);
    }
  }
}
