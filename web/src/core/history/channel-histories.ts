import { type Api, ApiError } from "../api/api";
import { serverNow } from "../clock";
import { idAt, isAfter } from "../model/ids";
import { Permission } from "../model/permissions";
import type { Id, Message } from "../model/types";
import { batch, Computed, type Value } from "../reactive";
import { advanceHead, advanceLastMessage } from "../store/events";
import type { MemoryStore } from "../store/memory-store";
import { markRead } from "../store/read-states";
import type { Subscription } from "../watch/watch-list";
import {
  applyEvent,
  type Block,
  emptyBlock,
  maxMessages,
  messageIdOf,
  replaceMessage,
  withNewer,
  withOlder,
} from "./block";
import { ChannelHistory } from "./channel-history";
import { Ephemeral } from "./ephemeral";
import type { Histories, Timeline } from "./histories";
import { type HistoryStorage, noopHistoryStorage } from "./history-storage";
import { asLogEvent, isComplete, isImport, type LogPosition, type LogResponse } from "./log";
import { ReadAcks } from "./read-acks";

export interface HistoryDeps {
  readonly api: Api;
  readonly store: MemoryStore;
  /** Undefined while the channel's events do not all arrive. */
  subscription(channel: Id): Subscription | undefined;
  /** The messages with what was done here and is not stored there yet. */
  overlay(channel: Id, messages: readonly Message[]): readonly Message[];
  /** Messages have arrived, and their authors may be unknown. */
  onLoaded(channel: Id, messages: readonly Message[]): void;
  /** The channel was opened, or is still open in a new session. */
  onOpened(channel: Id): void;
}

const pageSize = 50;
/** This many closed channels stay in memory. */
const maxInactiveChannels = 10;
const maxCachedMessages = 100;
/** Covers the error of `serverNow` and a request's way. An ack that takes longer also covers what was written this long after the click. */
const ackAheadMs = 3000;

type Page = { before?: Id; after?: Id; around?: Id };
type LogResponses = { channels: (({ id: Id } & LogResponse) | { id: Id; error: { code: number } })[] };

/** The error codes of a server that cannot answer for the moment. Any other means that the channel is gone or hidden. */
const transientCodes = [0, 130_000];
/** The error code for somebody who may view a channel, but not its history. */
const missingPermissions = 50_013;

/**
 * The histories of all channels that were opened; asks the server for pages, and for what was missed. A history is *current* once it has
 * been compared with the channel's position in the present subscription. Until then it shows as it is.
 */
export class ChannelHistories implements Histories {
  readonly #deps: HistoryDeps;
  readonly #histories = new Map<Id, ChannelHistory>();
  readonly #timelines = new Map<Id, Computed<Timeline | undefined>>();
  readonly #readAcks: ReadAcks;
  readonly ephemeral = new Ephemeral();
  #storage: HistoryStorage = noopHistoryStorage;
  /** The block that was last saved for each channel. */
  readonly #saved = new Map<Id, Block>();
  /** The channels that are not on screen, least recently closed first. */
  readonly #inactive = new Set<Id>();

  constructor(deps: HistoryDeps) {
    this.#deps = deps;
    this.#readAcks = new ReadAcks(deps.api);
  }

  get(channel: Id): Timeline | undefined {
    return this.timeline(channel).get();
  }

  timeline(channel: Id): Value<Timeline | undefined> {
    let timeline = this.#timelines.get(channel);
    if (!timeline) {
      timeline = new Computed(() => this.#compose(channel));
      this.#timelines.set(channel, timeline);
    }
    return timeline;
  }

  async open(channel: Id, around?: Id): Promise<void> {
    const history = this.#getOrCreate(channel);
    // The line above the new messages stands where it was when the person came.
    if (this.#inactive.delete(channel) || !history.block) history.readUpTo = this.#deps.store.readUpTo(channel);
    this.#deps.onOpened(channel);
    if (around) return this.#restart(channel, history, { around });
    if (history.block) history.show({});
    else {
      const cached = await this.#storage.get(channel).catch(() => undefined);
      if (history.block || history.view.get()?.loading) return;
      if (!cached) return this.#restart(channel, history, {});
      this.#deps.onLoaded(channel, cached.messages);
      history.restore(cached);
    }
    // What is known to be missing need not wait for the WATCH_ACK.
    const isEarly = !this.#deps.subscription(channel) && !history.isBusy && this.#lacksNewest(channel, history);
    await (isEarly ? this.#catchUp([channel]) : this.#sync([channel]));
  }

  async loadOlder(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    const first = history?.block?.messages[0];
    if (!history || !first || !history.block?.hasOlder || history.view.get()?.loading) return;
    await this.#load(channel, history, "older", { before: first.id }, (block, page) =>
      withOlder(block, page, page.length === pageSize),
    );
  }

  async loadNewer(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    const last = history?.block?.messages.at(-1);
    if (!history || !last || !history.block?.hasNewer || history.view.get()?.loading) return;
    await this.#load(channel, history, "newer", { after: last.id }, (block, page) =>
      withNewer(block, page, page.length === pageSize),
    );
  }

  async loadLatest(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    if (!history) return this.open(channel);
    if (history.block?.hasNewer !== false) await this.#restart(channel, history, {});
  }

  async retry(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    await (history?.isBehind ? this.#catchUp([channel]) : history?.retry?.());
  }

  patch({ id, channel_id }: Message, change: Partial<Message>): void {
    const history = this.#histories.get(channel_id);
    if (history?.block) history.setBlock(replaceMessage(history.block, id, (message) => ({ ...message, ...change })));
  }

  markRead(channel: Id, message: Id): void {
    const { store } = this.#deps;
    const history = this.#histories.get(channel);
    // An ack would clear the mentions among the missing messages.
    if (history && !this.#isCurrent(channel, history) && this.#lacksNewest(channel, history)) return;
    const block = history?.block;
    const last = store.heads.peek(channel)?.last ?? null;
    if (this.ephemeral.peek(channel)?.some(({ id }) => id === message)) {
      // The server knows only the stored message above it.
      const above = block?.messages.findLast(({ id }) => isAfter(message, id));
      if (above) this.markRead(channel, above.id);
      return;
    }
    // The newest one that is there may not be the last one that was: nothing behind it is left to be read.
    const isEnd = block?.hasNewer === false && block.messages.at(-1)?.id === message;
    const read = isEnd && last && isAfter(last, message) ? last : message;
    const state = store.readStates.peek(channel);
    const isNews = isAfter(read, state?.last_message_id);
    if (!isNews && !state?.mention_count) return;
    this.#ack(channel, isNews ? read : (state?.last_message_id ?? read));
  }

  markAllRead(channels: readonly Id[]): void {
    batch(() => {
      for (const channel of channels) {
        const last = this.#deps.store.heads.peek(channel)?.last;
        if (last) this.#ack(channel, last, this.endOf(channel) ?? last);
      }
    });
  }

  endOf(channel: Id): Id | null {
    const last = this.#deps.store.heads.peek(channel)?.last ?? null;
    const history = this.#histories.get(channel);
    const isExact =
      this.#deps.subscription(channel)?.isImplicit ||
      (history?.block?.hasNewer === false && this.#isCurrent(channel, history));
    // The server takes an id from the future for its newest message.
    const future = idAt(serverNow() + ackAheadMs);
    return last && !isExact && isAfter(future, last) ? future : last;
  }

  follow(channel: Id, following: boolean): void {
    const history = this.#histories.get(channel);
    if (history) history.following = following;
  }

  leave(channel: Id): void {
    this.#inactive.delete(channel);
    this.#inactive.add(channel);
    for (const oldest of [...this.#inactive].slice(0, -maxInactiveChannels)) this.#evict(oldest);
  }

  handleEvent(t: string, d: unknown): void {
    this.ephemeral.handleEvent(t, d as Message);
    if (t === "WATCH_ACK") void this.#sync([...this.#histories.keys()]);
    if (/^(WATCH_ACK|CHANNEL_UPDATE|GUILD_(ROLE_|MEMBER_UPDATE|UPDATE))/.test(t)) this.#reviewAccess();
    const event = asLogEvent(t, d);
    // Of an unwatched channel come single messages, and nothing that becomes of them.
    const history = event && this.#deps.subscription(event.d.channel_id) && this.#histories.get(event.d.channel_id);
    if (event && history) {
      const channel = event.d.channel_id;
      if (isImport(event) && (history.block || history.isBusy)) void this.#reloadAll(channel, history, true);
      else if (history.handleEvent(event, this.#me)) void this.#catchUp([channel]);
    }
    if (event || (t !== "MESSAGE_DELETE" && t !== "CHANNEL_ROLLBACK")) return;
    // After an owner's death, a retraction has no number.
    const { id, channel_id } = d as { id?: Id; channel_id: Id };
    if (this.#histories.get(channel_id)?.retract(id, this.#me)) void this.#catchUp([channel_id]);
  }

  /** Applies a confirmed change before its event arrives. */
  applyConfirmed(t: string, d: unknown): void {
    const event = asLogEvent(t, d);
    const history = event && this.#histories.get(event.d.channel_id);
    const block = history?.block;
    if (!event || !block) return;
    // A message that is there came with more than its author's browser knows of it.
    const shown = block.messages.findLast(({ id }) => id === messageIdOf(event));
    if (shown && t === "MESSAGE_CREATE") return;
    // The edit's event has come, and its link previews may have followed.
    if (t === "MESSAGE_UPDATE" && shown?.edited_timestamp === (d as Message).edited_timestamp) return;
    history.setBlock(applyEvent(block, event, this.#me, history.following));
  }

  /** Catches up after READY on the watched channels whose log position has changed, open ones first. */
  async resync(): Promise<void> {
    for (const [channel, history] of this.#histories) {
      if (!history.block) continue;
      if (!this.#deps.store.heads.peek(channel)) {
        this.#evict(channel);
        continue;
      }
      // The read position from an earlier visit may be long out of date.
      if (history.isCached) history.readUpTo = this.#deps.store.readUpTo(channel);
      if (!this.#inactive.has(channel)) this.#deps.onOpened(channel);
    }
    this.#readAcks.flush();
    await this.#sync([...this.#histories.keys()].filter((channel) => !this.#inactive.has(channel)));
    await this.#sync([...this.#inactive]);
  }

  /** Retries requests that failed with a network or server error. In a quiet channel no later event would reveal the gap. */
  async retryFailed(): Promise<void> {
    const all = [...this.#histories];
    const failed = all.filter(([channel, { view }]) => {
      const error = view.get()?.error;
      return !this.#inactive.has(channel) && error instanceof ApiError && (error.status === 0 || error.status >= 500);
    });
    await Promise.all([
      this.#catchUp(
        all.flatMap(([channel, { isBehind }]) => (isBehind && this.#deps.subscription(channel) ? [channel] : [])),
      ),
      ...failed.map(([channel]) => this.retry(channel)),
    ]);
  }

  /** Switches to the storage of the user who has logged in. */
  setStorage(storage: HistoryStorage): void {
    this.#storage = storage;
  }

  /** They have logged out. */
  clear(): void {
    this.#storage = noopHistoryStorage;
    this.#saved.clear();
    this.ephemeral.clear();
    for (const channel of [...this.#histories.keys()]) this.#evict(channel);
  }

  /** Keeps the end of each channel that was opened for the next visit, if it has changed. */
  save(): void {
    for (const [channel, { block, position, isAhead, isHidden }] of this.#histories) {
      if (!block || block.hasNewer || isAhead || isHidden || this.#saved.get(channel) === block) continue;
      this.#saved.set(channel, block);
      const messages = block.messages.slice(-maxCachedMessages);
      const hasOlder = block.hasOlder || messages.length < block.messages.length;
      this.#storage.put(channel, { messages, hasOlder, place: position }).catch(() => {});
    }
  }

  /** Tells the server at once what was read. */
  flush(): void {
    this.#readAcks.flush();
  }

  get #me(): Id {
    return this.#deps.store.me.get()?.id ?? "";
  }

  #compose(channel: Id): Timeline | undefined {
    const history = this.#getOrCreate(channel);
    const shown = history.view.get();
    if (!shown) return undefined;
    return {
      ...shown,
      messages: this.#deps.overlay(channel, this.ephemeral.mergeInto(channel, shown)),
      readUpTo: history.readUpTo,
    };
  }

  #getOrCreate(channel: Id): ChannelHistory {
    return this.#histories.get(channel) ?? this.#create(channel);
  }

  #create(channel: Id): ChannelHistory {
    const history = new ChannelHistory(this.#head(channel));
    this.#histories.set(channel, history);
    return history;
  }

  #evict(channel: Id): void {
    const history = this.#histories.get(channel);
    history?.restart(this.#head(channel));
    history?.view.set(undefined);
    this.#histories.delete(channel);
    this.#timelines.delete(channel);
    this.#inactive.delete(channel);
  }

  #isUpToDate(channel: Id, { position }: ChannelHistory): boolean {
    const { seq, epoch } = this.#head(channel);
    return seq === position.seq && epoch === position.epoch;
  }

  #isCurrent(channel: Id, { subscription }: ChannelHistory): boolean {
    return subscription !== undefined && subscription === this.#deps.subscription(channel);
  }

  /** Whether the channel has had a message after the last one of a block that claims to reach the end. */
  #lacksNewest(channel: Id, { block }: ChannelHistory): boolean {
    const last = block?.messages.at(-1)?.id;
    return block?.hasNewer === false && isAfter(this.#deps.store.heads.peek(channel)?.last, last);
  }

  #ack(channel: Id, message: Id, sent = message): void {
    markRead(this.#deps.store, channel, message);
    this.#readAcks.mark(channel, sent);
  }

  /** Makes the watched ones of these channels current, without a request where nothing has changed. A busy one follows at its `#end`. */
  #sync(channels: readonly Id[]): Promise<void> {
    const behind = channels.filter((channel) => {
      const history = this.#histories.get(channel);
      const subscription = this.#deps.subscription(channel);
      if (!history?.block || history.isBusy || !subscription || history.subscription === subscription) return false;
      if (!(subscription.isHeadKnown || history.isHidden) || !this.#isUpToDate(channel, history)) return true;
      history.subscription = subscription;
      history.setBehind(false);
      history.forgetLoaded();
      this.#onCaughtUp(channel, history);
      return false;
    });
    return this.#catchUp(behind);
  }

  /** Reloads the channels in which the person has gained or lost the permission to read the history. */
  #reviewAccess(): void {
    for (const [channel, history] of this.#histories) {
      const held = history.block && !history.isBusy && this.#deps.store.permissions({ channel });
      if (held && Boolean(held & Permission.readHistory) === history.isHidden) void this.#restart(channel, history, {});
    }
  }

  #onCaughtUp(channel: Id, history: ChannelHistory): void {
    const { store } = this.#deps;
    history.hasMissed = false;
    history.show({ catchUps: (history.view.get()?.catchUps ?? 0) + 1 });
    this.save();
    const last = store.heads.peek(channel)?.last;
    const read = store.readUpTo(channel);
    const isExact = this.#isCurrent(channel, history) && this.#isUpToDate(channel, history);
    // Whatever made the channel unread has been deleted.
    const isGone = this.#lacksNewest(channel, history) && !isAfter(history.block?.messages.at(-1)?.id, read);
    if (last && isExact && isGone && isAfter(last, read)) this.#ack(channel, last);
  }

  /** Only a channel's first unread message is announced, so loaded ones may be news to the store. */
  #onLoaded(channel: Id, messages: readonly Message[]): void {
    this.#deps.onLoaded(channel, messages);
    const history = this.#histories.get(channel);
    const last = messages.at(-1);
    if (last && history && !this.#isCurrent(channel, history)) advanceLastMessage(this.#deps.store, channel, last.id);
  }

  #head(channel: Id): LogPosition {
    return this.#deps.store.heads.peek(channel) ?? { epoch: 0, seq: 0 };
  }

  #restart(channel: Id, history: ChannelHistory, page: Page): Promise<void> {
    history.restart(this.#head(channel));
    return this.#load(channel, history, "around", page, (_, messages) => {
      const last = messages.at(-1);
      if (last && !this.#isCurrent(channel, history)) history.advanceTo(last);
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
    history.beginRequest();
    let outcome: Partial<Timeline> = { loading: null };
    try {
      const messages = await this.#fetchPage(channel, page);
      batch(() => {
        if (generation !== history.generation) return;
        history.isHidden = false;
        history.markLoaded(messages);
        history.setBlock(join(history.block ?? emptyBlock, messages));
        history.retry = undefined;
      });
    } catch (error) {
      if (error instanceof ApiError && error.code === missingPermissions && generation === history.generation) {
        history.isHidden = true;
        history.setBlock({ messages: [], hasOlder: false, hasNewer: false });
        return;
      }
      history.retry = () => this.#load(channel, history, loading, page, join);
      outcome = { loading: null, error: error instanceof Error ? error : new Error(String(error)) };
    } finally {
      batch(() => {
        if (generation === history.generation) history.show(outcome);
        this.#end(channel, history);
      });
      this.save();
    }
  }

  async #fetchPage(channel: Id, page: Page, limit = pageSize): Promise<Message[]> {
    const messages = await this.#deps.api.get(`/channels/${channel}/messages`, { ...page, limit });
    this.#onLoaded(channel, messages.reverse());
    return messages;
  }

  #end(channel: Id, history: ChannelHistory): void {
    const { stale, gap } = history.endRequest(this.#me);
    if (history.isBusy) return;
    if (gap) void this.#catchUp([channel]);
    else if (this.#isCurrent(channel, history)) history.forgetLoaded();
    for (const id of stale) void this.#reloadMessage(channel, history, id);
    if (history.hasMissed) this.#onCaughtUp(channel, history);
    if (!history.isBehind) void this.#sync([channel]);
  }

  async #reloadMessage(channel: Id, history: ChannelHistory, id: Id): Promise<void> {
    history.beginRequest();
    try {
      const message = await this.#deps.api.get(`/channels/${channel}/messages/${id}`);
      history.markLoaded([message]);
      history.replace(id, message);
    } catch (error) {
      if (error instanceof ApiError && error.status === 404) history.replace(id, undefined);
    } finally {
      this.#end(channel, history);
    }
  }

  /** Asks the logs of these channels what came after what is known. */
  async #catchUp(channels: readonly Id[]): Promise<void> {
    const requested = channels.flatMap((id) => {
      const history = this.#histories.get(id);
      const subscription = this.#deps.subscription(id);
      return history ? [{ id, history, subscription, place: history.position, generation: history.generation }] : [];
    });
    if (requested.length === 0) return;
    for (const { history } of requested) {
      history.setBehind(false);
      history.beginRequest();
    }
    const reloads: Promise<void>[] = [];
    // Without the error, the messages of a channel that was just opened would pass for current.
    const fail = ({ id, history, subscription }: (typeof requested)[number], error: Error) =>
      history.setBehind(true, subscription && !this.#isCurrent(id, history) ? error : null);
    try {
      const cursors = requested.map(({ id, place, history }) => {
        const isAtEnd = !this.#isCurrent(id, history) && history.following && !history.block?.hasNewer;
        return { id, after_seq: place.seq, epoch: place.epoch, ...(isAtEnd && { or_newest: pageSize }) };
      });
      const response = (await this.#deps.api.post("/channels/events", { channels: cursors })) as LogResponses;
      for (const one of requested) {
        const log = response.channels.find(({ id }) => id === one.id);
        if (one.generation !== one.history.generation) continue;
        if (!log || ("error" in log && transientCodes.includes(log.error.code)))
          fail(one, new ApiError(503, 130_000, ""));
        else if ("error" in log && log.error.code === missingPermissions)
          reloads.push(this.#restart(one.id, one.history, {}));
        else if ("error" in log) this.#evict(one.id);
        else {
          advanceHead(this.#deps.store, one.id, { epoch: log.epoch, seq: log.last_seq });
          if (one.subscription) one.subscription.isHeadKnown = true;
          one.history.hasMissed ||= !this.#isCurrent(one.id, one.history);
          const hasImport = log.events.some(isImport);
          const fits = !hasImport && isComplete(log, one.place) && !one.history.overlaps(log);
          if (fits || log.messages) this.#caughtUp(one.id, one.history, log, one.subscription);
          else reloads.push(this.#reloadAll(one.id, one.history, hasImport));
        }
      }
    } catch (error) {
      for (const one of requested) fail(one, error as Error);
    } finally {
      batch(() => {
        for (const { id, history } of requested) this.#end(id, history);
      });
    }
    await Promise.all(reloads);
  }

  #caughtUp(channel: Id, history: ChannelHistory, log: LogResponse, subscription: Subscription | undefined): void {
    const written = log.events.filter(({ t }) => t === "MESSAGE_CREATE");
    const messages = log.messages?.reverse();
    this.#onLoaded(channel, messages ?? written.map(({ d }) => d as unknown as Message));
    if (messages) history.replaceAll({ messages, hasOlder: messages.length === pageSize, hasNewer: false });
    history.caughtUp(log);
    history.subscription = subscription;
  }

  /** Reloads the whole loaded range, so that the scroll position holds. An import may have added messages anywhere, also before it. */
  async #reloadAll(channel: Id, history: ChannelHistory, hasImport: boolean): Promise<void> {
    const { block } = history;
    const first = block?.messages[0];
    // Whoever was at the end wants the newest messages, however many were missed.
    const isAtEnd = (history.hasMissed || hasImport) && history.following && !block?.hasNewer;
    if (!block || !first || history.isCached || isAtEnd) return this.#restart(channel, history, {});
    history.restart(this.#head(channel));
    const { generation } = history;
    history.show({ loading: null, error: null });
    history.beginRequest();
    try {
      const messages: Message[] = [];
      let page: Message[];
      do {
        page = await this.#fetchPage(channel, { after: messages.at(-1)?.id ?? String(BigInt(first.id) - 1n) }, 100);
        messages.push(...page);
      } while (page.length === 100 && messages.length < maxMessages);
      if (generation !== history.generation) return;
      history.markLoaded(messages);
      history.setBlock({ messages, hasOlder: block.hasOlder || hasImport, hasNewer: page.length === 100 });
    } catch (error) {
      history.retry = () => this.#reloadAll(channel, history, hasImport);
      history.show({ error: error instanceof Error ? error : new Error(String(error)) });
    } finally {
      this.#end(channel, history);
    }
  }
}
