import { ApiError } from "../api/api";
import { serverNow } from "../clock";
import { type Handlers, handle, onEach } from "../event-bus";
import type { GatewayEvent } from "../event-map";
import { idAt, isAfter } from "../model/ids";
import { Permission } from "../model/permissions";
import { ChannelType, type Id, type Message } from "../model/types";
import { batch, Computed, shallowEqual, type Value } from "../reactive";
import { type Fields, type Patch, Patches } from "../store/overlay";
import { markRead } from "../store/read-states";
import { applyEvent, type Block, messageIdOf, withNewer, withOlder } from "./block";
import { ChannelHistory } from "./channel-history";
import { hasCopies, mayChangeCopies } from "./copies";
import { Ephemeral } from "./ephemeral";
import type { Histories, Timeline } from "./histories";
import { cursorAt, HistoryLoader, type LoaderDeps, pageSize } from "./history-loader";
import { HistoryRequests, logRequest, type SocketRequest } from "./history-requests";
import { type CachedHistory, type HistoryStorage, noopHistoryStorage } from "./history-storage";
import { isImport, isLogEvent, type LogEvent } from "./log";
import { withPeople } from "./people";
import { ReadAcks } from "./read-acks";

export interface HistoryDeps extends LoaderDeps {
  readonly socket?: SocketRequest;
  /** The messages with what was done here and is not stored there yet. */
  overlay(channel: Id, messages: readonly Message[]): readonly Message[];
  /** The channel was opened, or is still open in a new session. */
  onOpened(channel: Id): void;
}

/** This many closed channels stay in memory. */
const maxInactiveChannels = 10;
const maxCachedMessages = 100;
/** Covers the error of `serverNow` and a request's way. An ack that takes longer also covers what was written this long after the click. */
const ackAheadMs = 3000;
/** One change of permissions can be many events. */
const copyReloadMs = 300;
/** The events that may take access to a channel away, and those that may also bring a channel back. */
const accessEvents = [
  "CHANNEL_UPDATE",
  "GUILD_UPDATE",
  "GUILD_DELETE",
  "GUILD_MEMBER_UPDATE",
  "GUILD_ROLE_CREATE",
  "GUILD_ROLE_UPDATE",
  "GUILD_ROLE_DELETE",
  "THREAD_UPDATE",
  "THREAD_DELETE",
  "THREAD_MEMBER_UPDATE",
  "THREAD_MEMBERS_UPDATE",
] as const;
const arrivalEvents = ["CHANNEL_CREATE", "GUILD_CREATE", "THREAD_CREATE", "THREAD_LIST_SYNC"] as const;

/** The histories of all channels that were opened: their events, their read marks, and which of them are kept. */
export class ChannelHistories implements Histories {
  readonly #deps: HistoryDeps;
  readonly #histories = new Map<Id, ChannelHistory>();
  readonly #timelines = new Map<Id, Computed<Timeline | undefined>>();
  readonly #loader: HistoryLoader;
  readonly #readAcks: ReadAcks;
  readonly ephemeral = new Ephemeral();
  /** Changes that do not go through the outbox, such as pins, by "CHANNEL MESSAGE". */
  readonly #patches = new Patches<Message>((key) => {
    const [channel = "", message] = key.split(" ");
    return this.#histories
      .get(channel)
      ?.view.get()
      ?.messages.findLast(({ id }) => id === message);
  });
  #storage: HistoryStorage = noopHistoryStorage;
  /** The block that was last saved for each channel. */
  readonly #saved = new Map<Id, Block>();
  /** The channels that are not on screen, least recently closed first. */
  readonly #inactive = new Set<Id>();
  /** The channels on screen that the server has refused. One may return before its view has noticed that it was gone. */
  readonly #refused = new Set<Id>();
  /** The channels whose copies are about to be loaded again. */
  readonly #copyReloads = new Set<Id>();

  constructor(deps: HistoryDeps) {
    this.#deps = deps;
    const requests = new HistoryRequests(deps.api, deps.socket);
    this.#readAcks = new ReadAcks(requests);
    this.#loader = new HistoryLoader(deps, requests, {
      get: (channel) => this.#histories.get(channel),
      evict: (channel) => this.#refuse(channel),
      save: () => this.save(),
      onCaughtUp: (channel, history) => this.#onCaughtUp(channel, history),
    });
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
    history.mayRead = this.#mayReadHistory(channel);
    this.#deps.onOpened(channel);
    if (around) return this.#loader.restart(channel, history, { around });
    if (history.block) history.show({});
    else {
      const cached = await this.#storage.get(channel).catch(() => undefined);
      if (history.block || history.view.get()?.loading) return;
      if (!cached) return this.#loader.restart(channel, history, {});
      this.#deps.onLoaded(channel, cached.messages, false);
      history.restore(cached);
    }
    // What is known to be missing need not wait for the WATCH_ACK.
    const isEarly = !this.#deps.subscription(channel) && !history.isBusy && this.#lacksNewest(channel, history);
    await (isEarly ? this.#loader.catchUp([channel]) : this.#loader.sync([channel]));
  }

  async cached(channel: Id): Promise<CachedHistory | undefined> {
    const history = this.#histories.get(channel);
    if (history?.block?.hasNewer === false) return { ...history.block, place: history.position };
    return this.#storage.get(channel).catch(() => undefined);
  }

  async loadOlder(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    const first = history?.block?.messages[0];
    if (!history || !first || !history.block?.hasOlder || history.view.get()?.loading) return;
    await this.#loader.load(channel, history, "older", { before: first.id }, (block, page) =>
      withOlder(block, page, page.length === pageSize),
    );
  }

  async loadNewer(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    const last = history?.block?.messages.at(-1);
    if (!history || !last || !history.block?.hasNewer || history.view.get()?.loading) return;
    await this.#loader.load(channel, history, "newer", { after: last.id }, (block, page) =>
      withNewer(block, page, page.length === pageSize),
    );
  }

  async loadLatest(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    if (!history) return this.open(channel);
    if (history.block?.hasNewer !== false) await this.#loader.restart(channel, history, {});
  }

  async retry(channel: Id): Promise<void> {
    const history = this.#histories.get(channel);
    await (history?.isBehind ? this.#loader.catchUp([channel]) : history?.retry?.());
  }

  patch({ id, channel_id }: Message, fields: Fields<Message>): Patch<Message> {
    return { of: this.#patches, key: `${channel_id} ${id}`, fields };
  }

  dismiss({ id, channel_id }: Message): void {
    this.ephemeral.update(channel_id, (all) => all.filter((one) => one.id !== id));
  }

  markRead(channel: Id, message: Id): void {
    const { store } = this.#deps;
    const history = this.#histories.get(channel);
    // An ack would clear the mentions among the missing messages.
    if (history && !this.#loader.isCurrent(channel, history) && this.#lacksNewest(channel, history)) return;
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

  cancelAck(channel: Id): Promise<unknown> {
    return this.#readAcks.cancel(channel);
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
      (history?.block?.hasNewer === false && this.#loader.isCurrent(channel, history));
    // The server takes an id from the future for its newest message.
    const future = idAt(serverNow() + ackAheadMs);
    return last && !isExact && isAfter(future, last) ? future : last;
  }

  follow(channel: Id, following: boolean): void {
    const history = this.#histories.get(channel);
    if (history) history.following = following;
  }

  leave(channel: Id): void {
    this.#refused.delete(channel);
    this.#inactive.delete(channel);
    this.#inactive.add(channel);
    for (const oldest of [...this.#inactive].slice(0, -maxInactiveChannels)) this.#evict(oldest);
  }

  handleEvent(event: GatewayEvent): void {
    handle(this.ephemeral.on, event);
    if (isLogEvent(event)) this.#onLogEvent(event);
    else {
      handle(this.#on, event);
      this.#reviewCopies(event);
    }
  }

  /** Only the server knows who may read a copy, because its source can be a thread that the store lacks. */
  #reviewCopies(event: GatewayEvent): void {
    for (const [channel, history] of this.#histories) {
      const guild = this.#deps.store.channels.peek(channel)?.guild_id;
      if (this.#copyReloads.has(channel) || !mayChangeCopies(event, history.block, guild, this.#me)) continue;
      this.#copyReloads.add(channel);
      setTimeout(() => {
        this.#copyReloads.delete(channel);
        if (this.#histories.get(channel) !== history) return;
        if (this.#inactive.has(channel)) this.#evict(channel);
        else void this.#loader.reloadAll(channel, history, false);
      }, copyReloadMs);
    }
  }

  readonly #on: Handlers = {
    READY: () => this.#reopenRefused(),
    WATCH_ACK: () => {
      void this.#loader.sync([...this.#histories.keys()]);
      this.#reviewAccess();
    },
    ...onEach(accessEvents, () => this.#onAccessChanged()),
    CHANNEL_DELETE: ({ id, type }) => {
      // Whoever returns to a group may read more of its past than before, or less.
      if (type === ChannelType.group && this.#histories.has(id)) this.#refuse(id);
      this.#onAccessChanged();
    },
    ...onEach(arrivalEvents, () => {
      this.#onAccessChanged();
      this.#reopenRefused();
    }),
    // After an owner's death, a retraction has no number.
    MESSAGE_DELETE: ({ channel_id, id }) => this.#retract(channel_id, id),
    CHANNEL_ROLLBACK: ({ channel_id }) => this.#retract(channel_id),
  };

  #onLogEvent(event: LogEvent): void {
    const channel = event.d.channel_id;
    // Of an unwatched channel come single messages, and nothing that becomes of them.
    const history = this.#deps.subscription(channel) && this.#histories.get(channel);
    if (!history) return;
    if (isImport(event) && (history.block || history.isBusy)) void this.#loader.reloadAll(channel, history, true);
    else if (history.handleEvent(event, this.#me)) void this.#loader.catchUp([channel]);
    else this.#loader.reloadStubs(channel, history);
  }

  #onAccessChanged(): void {
    this.#reviewAccess();
    void this.deleteLost();
  }

  #reopenRefused(): void {
    for (const id of this.#refused)
      if (this.#deps.store.channels.peek(id) && this.#refused.delete(id)) void this.open(id);
  }

  #retract(channel: Id, message?: Id): void {
    if (this.#histories.get(channel)?.retract(message, this.#me)) void this.#loader.catchUp([channel]);
  }

  /** Applies a confirmed change before its event arrives. */
  applyConfirmed(event: GatewayEvent): void {
    if (!isLogEvent(event)) return;
    const history = this.#histories.get(event.d.channel_id);
    const block = history?.block;
    if (!block) return;
    // A message that is there came with more than its author's browser knows of it.
    const shown = block.messages.findLast(({ id }) => id === messageIdOf(event));
    if (shown && event.t === "MESSAGE_CREATE") return;
    // The edit's event has come, and its link previews may have followed.
    if (event.t === "MESSAGE_UPDATE" && shown?.edited_timestamp === event.d.edited_timestamp) return;
    history.setBlock(applyEvent(block, event, this.#me, history.following));
  }

  /** The request with which a new session catches up on a channel, if messages of it are held. */
  async catchUpRequest(channel: Id): Promise<object | undefined> {
    const history = this.#histories.get(channel);
    const place = history?.block ? history.position : (await this.cached(channel))?.place;
    return place && logRequest(cursorAt(channel, place, history?.following !== false && !history?.block?.hasNewer));
  }

  /** Catches up after READY on the watched channels whose log position has changed, open ones first. */
  async resync(): Promise<void> {
    for (const [channel, history] of this.#histories) {
      history.mayRead = this.#mayReadHistory(channel);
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
    await this.#loader.sync([...this.#histories.keys()].filter((channel) => !this.#inactive.has(channel)));
    await this.#loader.sync([...this.#inactive]);
  }

  /** Retries requests that failed with a network or server error. In a quiet channel no later event would reveal the gap. */
  async retryFailed(): Promise<void> {
    this.#readAcks.flush();
    const all = [...this.#histories];
    const failed = all.filter(([channel, { view }]) => {
      const error = view.get()?.error;
      return !this.#inactive.has(channel) && error instanceof ApiError && (error.status === 0 || error.status >= 500);
    });
    await Promise.all([
      this.#loader.catchUp(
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
    this.#readAcks.clear();
    this.ephemeral.clear();
    for (const channel of [...this.#histories.keys()]) this.#evict(channel);
  }

  /** Keeps the end of each channel that was opened for the next visit, if it has changed. */
  save(): void {
    for (const [channel, history] of this.#histories) {
      this.#updatePeople(history);
      const { block, position, isAhead, isHidden } = history;
      if (!block || block.hasNewer || isAhead || isHidden || this.#saved.get(channel) === block) continue;
      // By the next visit, the person may have lost a copy's source.
      if (this.#isLost(channel) || hasCopies(block)) continue;
      this.#saved.set(channel, block);
      const messages = block.messages.slice(-maxCachedMessages);
      const hasOlder = block.hasOlder || messages.length < block.messages.length;
      const guild = this.#deps.store.channels.peek(channel)?.guild_id;
      this.#storage.put(channel, { messages, hasOlder, place: position, guild }).catch(() => {});
    }
  }

  /** Deletes the saved messages of channels that are gone, or that the person may no longer read. */
  async deleteLost(): Promise<void> {
    const storage = this.#storage;
    try {
      for (const channel of await storage.channels()) {
        if (!this.#isLost(channel)) continue;
        // READY tells nothing about the channels of an unavailable guild.
        const guild = (await storage.get(channel))?.guild;
        if (guild && this.#deps.store.guilds.peek(guild)?.unavailable) continue;
        this.#saved.delete(channel);
        await storage.delete(channel);
      }
    } catch {
      // The next READY tries again.
    }
  }

  /** Tells the server at once what was read. */
  flush(): void {
    this.#readAcks.flush();
  }

  get #me(): Id {
    return this.#deps.store.me.get()?.id ?? "";
  }

  /** A former name, above all that of a deleted account, must not be saved and come back with the next visit. */
  #updatePeople(history: ChannelHistory): void {
    const { block } = history;
    const { users, unconfirmedUsers } = this.#deps.store;
    const find = (id: Id) => (unconfirmedUsers.has(id) ? undefined : users.peek(id));
    const messages = block?.messages.map((message) => withPeople(message, find)) ?? [];
    if (block && !shallowEqual(messages, block.messages)) history.setBlock({ ...block, messages });
  }

  #isLost(channel: Id): boolean {
    return !this.#deps.store.channels.peek(channel) || this.#mayReadHistory(channel) === false;
  }

  #compose(channel: Id): Timeline | undefined {
    const history = this.#getOrCreate(channel);
    const shown = history.view.get();
    if (!shown) return undefined;
    const messages = this.ephemeral.mergeInto(channel, shown);
    const patched = (one: Message) => this.#patches.over(`${channel} ${one.id}`, one) ?? one;
    return {
      ...shown,
      messages: this.#deps.overlay(channel, this.#patches.size > 0 ? messages.map(patched) : messages),
      readUpTo: history.readUpTo,
      isRefused: history.isHidden,
    };
  }

  #getOrCreate(channel: Id): ChannelHistory {
    return this.#histories.get(channel) ?? this.#create(channel);
  }

  #create(channel: Id): ChannelHistory {
    const history = new ChannelHistory(this.#loader.head(channel));
    this.#histories.set(channel, history);
    return history;
  }

  #refuse(channel: Id): void {
    if (!this.#inactive.has(channel)) this.#refused.add(channel);
    this.#evict(channel);
  }

  #evict(channel: Id): void {
    const history = this.#histories.get(channel);
    history?.restart(this.#loader.head(channel));
    history?.view.set(undefined);
    this.#histories.delete(channel);
    this.#timelines.delete(channel);
    this.#inactive.delete(channel);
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

  /** Undefined while the channel is out of view. */
  #mayReadHistory(channel: Id): boolean | undefined {
    const { store } = this.#deps;
    const held = store.permissions({ channel });
    if (!held || store.guilds.peek(store.channels.peek(channel)?.guild_id ?? "")?.unavailable) return undefined;
    return Boolean(held & Permission.readHistory);
  }

  /** Updates the channels that have come back into view, or in which the person has gained or lost the permission to read the history. */
  #reviewAccess(): void {
    for (const [channel, history] of this.#histories) {
      const mayRead = this.#mayReadHistory(channel);
      const hasChanged = mayRead !== history.mayRead;
      history.mayRead = mayRead;
      // A short absence does not show in the list of watched channels.
      if (hasChanged) history.subscription = undefined;
      if (mayRead === undefined) continue;
      // A request may have met the former access.
      const isWrong =
        history.block && !history.isBusy ? mayRead === history.isHidden : hasChanged && history.view.get();
      if (isWrong) void this.#loader.restart(channel, history, {});
      else if (hasChanged) void this.#loader.sync([channel]);
    }
  }

  #onCaughtUp(channel: Id, history: ChannelHistory): void {
    const { store } = this.#deps;
    history.hasMissed = false;
    history.show({ catchUps: (history.view.get()?.catchUps ?? 0) + 1 });
    this.save();
    const last = store.heads.peek(channel)?.last;
    const read = store.readUpTo(channel);
    const isExact = this.#loader.isCurrent(channel, history) && this.#loader.isUpToDate(channel, history);
    // Whatever made the channel unread has been deleted.
    const isGone = this.#lacksNewest(channel, history) && !isAfter(history.block?.messages.at(-1)?.id, read);
    if (last && isExact && isGone && isAfter(last, read)) this.#ack(channel, last);
  }
}
