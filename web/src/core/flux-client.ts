import { knownHome } from "./account/known-home";
import { remoteMentions } from "./account/remote-mentions";
import { endedLoginKey, loginKey, readLogin, writeLogin } from "./account/stored-login";
import { type AuthResponse, type Login, TokenRefresher } from "./account/token-refresher";
import { type Api, ApiError } from "./api/api";
import { confirming } from "./api/confirmation";
import { fetchJson, HttpApi, jsonRequest } from "./api/http";
import { wait } from "./api/rate-limit";
import type { BodyOf } from "./api/route-types";
import type { Client, Limits, MemberFilter, Phase } from "./client";
import { serverNow, syncClock } from "./clock";
import { Database } from "./database/database";
import { emit, type Handlers, handle, isOneOf, onEach, publish } from "./event-bus";
import type { GatewayEvent } from "./event-map";
import { Gateway } from "./gateway/gateway";
import type { ServerInfo } from "./gateway/payloads";
import { Op, type Payload } from "./gateway/payloads";
import { StoredParts } from "./gateway/stored-parts";
import { ChannelHistories } from "./history/channel-histories";
import { DatabaseHistoryStorage } from "./history/history-storage";
import { deletedIds, messageEvents } from "./history/log";
import { now } from "./i18n/times";
import type { Id, Message, User } from "./model/types";
import type { MentionsUpdate, Ready } from "./model/wire";
import { LocalNotifications } from "./notifications/local-notifications";
import { DatabaseDraftStorage } from "./outbox/draft-storage";
import { DatabaseJobStorage } from "./outbox/job-storage";
import { LocalDrafts } from "./outbox/local-drafts";
import { LocalOutbox, loadJobSender, type OutboxBroadcast } from "./outbox/local-outbox";
import type { BackgroundServices } from "./page/background-services";
import { firstPaint, markFirstPaint } from "./page/first-paint";
import { followLists } from "./query/lists";
import { batch, Cell, Computed } from "./reactive";
import { serverColors } from "./server-colors";
import { SideEffects } from "./side-effects";
import { browserStorage } from "./storage";
import { applyEvent } from "./store/events";
import { MemoryStore } from "./store/memory-store";
import { MissingMembers } from "./store/missing-members";
import { ShownStore } from "./store/shown-store";
import { ChannelWatch } from "./watch/channel-watch";

const maintenanceIntervalMs = 10_000;
const snapshotDelayMs = 2000;
/** IDENTIFY waits this long for what is stored. */
const storageTimeoutMs = 1000;
const snapshotIntervalMs = 30_000;
/** Where the snapshot lies. Another number, when what the store reads from READY changes: then the old one is not read. */
const snapshotKey = "ready 1";
/** After these events a guild or a channel may be gone. */
const removingEvents = [
  "READY",
  "GUILD_CREATE",
  "GUILD_DELETE",
  "CHANNEL_DELETE",
  "THREAD_DELETE",
  "THREAD_LIST_SYNC",
] as const;
/** State that changes all the time is not worth a save of everything. */
const frequentEvents = [
  ...messageEvents,
  "MESSAGE_ACK",
  "MESSAGE_POLL_VOTE_ADD",
  "MESSAGE_POLL_VOTE_REMOVE",
  "TYPING_START",
  "PRESENCE_UPDATE",
  "READ_RECEIPT",
  "READ_RECEIPTS_UPDATE",
  "VOICE_STATE_UPDATE",
  "VOICE_CHANNEL_EFFECT_SEND",
  "VOICE_CHANNEL_STATUS_UPDATE",
  "WATCH_ACK",
  "MENTIONS_UPDATE",
  "KEYWORD_HITS_UPDATE",
  "MEMBER_LIST_UPDATE",
  "GUILD_MEMBERS_CHUNK",
  "CHANNEL_UNREAD",
] as const;

/** Joins the parts of core: what one of them tells goes to the others from here. */
export class FluxClient implements Client {
  readonly phase = new Cell<Phase>("starting");
  hasLogin = readLogin() !== undefined;
  readonly isSynced = new Cell(false);
  readonly limits = new Cell<Limits>({ fileSize: 25 << 20, files: 10, text: 2000, restoreSeconds: 0 });
  readonly hasStorage = new Cell(true);
  readonly upgrade = new Cell<(() => void) | null>(null);
  /** What is kept, saved or deleted follows this one, and never a pending change. */
  readonly #server = new MemoryStore();
  readonly store = new ShownStore(this.#server);
  readonly notifications = new LocalNotifications();
  #background: BackgroundServices | undefined;
  readonly #backgroundLoaded = firstPaint.then(() => this.#loadBackground());

  readonly auth = new TokenRefresher({
    now: Date.now,
    refresh: () => fetchJson<AuthResponse>(globalFetch, "/auth/refresh", { method: "POST", ...jsonRequest({}) }),
    read: readLogin,
    write: writeLogin,
    withLock: (task) => withLock("refresh", task),
  });
  readonly api: Api = new HttpApi(this.auth);

  readonly #gateway: Gateway = new Gateway({
    auth: this.auth,
    dispatch: (event) => this.#dispatch(event),
    onHello: (server, askedAt) => this.#onHello(server, askedAt),
    onLoggedOut: () => this.#endSession(),
    onIdentify: async () => {
      const request = await Promise.race([this.#firstRequest(), wait(storageTimeoutMs)]);
      return { watch: this.watch.identify(), request: request ?? undefined };
    },
  });
  readonly #storedParts = new StoredParts(
    this.#gateway.parts,
    (id) => this.#server.channels.peek(id) ?? this.#server.guilds.peek(id),
  );
  readonly connection = this.#gateway.status;
  readonly watch: ChannelWatch = new ChannelWatch(this.#server, (d) => this.send({ op: Op.watch, d }));

  readonly outbox: LocalOutbox = new LocalOutbox({
    sender: async () =>
      new (await loadJobSender()).JobSender({
        api: this.api,
        auth: this.auth,
        me: () => this.store.me.get(),
        send: (message) => confirming(() => this.#gateway.sendMessage(message)),
      }),
    isOpen: () => this.#gateway.isOpen,
    head: (channel) => this.store.heads.peek(channel) ?? { epoch: 0, seq: 0 },
    fileLimit: () => this.limits.get().fileSize,
    onDone: (event) => this.histories.applyConfirmed(event),
    withLock: (task) => withLock("outbox", task),
    broadcast: (message) => this.#otherTabs?.postMessage(message),
  });
  readonly drafts = new LocalDrafts((draft) => this.#otherTabs?.postMessage({ draft }));

  readonly histories: ChannelHistories = new ChannelHistories({
    api: this.api,
    socket: (request) => this.#gateway.request(request),
    store: this.#server,
    subscription: (channel) => this.watch.subscription(channel),
    overlay: (channel, messages) => this.outbox.overlay(channel, messages),
    onLoaded: (channel, messages, areFresh) => {
      this.#sideEffects.loadAuthors(channel, messages, areFresh);
      for (const message of messages) this.#echo(message);
    },
    onOpened: (channel) => {
      void this.#sideEffects.loadReceipts(channel);
      // A new session knows no members of a large guild. A hidden page asks for them with its next WATCH_ACK.
      if (this.watch.isHidden.get()) return;
      this.#sideEffects.loadAuthors(channel, this.histories.get(channel)?.messages ?? []);
    },
  });
  readonly #missingMembers = new MissingMembers(this.#server, (guild, users) =>
    this.#gateway.requestMembers(guild, { users }, true),
  );
  readonly #sideEffects = new SideEffects(this.api, this.#server, this.#missingMembers);

  #user: Id | undefined;
  #database: Database | undefined;
  #otherTabs: BroadcastChannel | undefined;
  /** When the last snapshot was saved. */
  #savedAt = 0;
  #saveTimer: ReturnType<typeof setTimeout> | undefined;
  /** Ends when it is known what earlier visits have left. */
  #opened: Promise<void> = Promise.resolve();
  #forgotten = this.#opened;

  /** Finds out who is logged in, and begins. */
  async start(): Promise<void> {
    followLists();
    this.#gateway.watchPage();
    this.notifications.start();
    // A tab in the background draws nothing, and still has to notify.
    setTimeout(markFirstPaint, document.hidden ? 0 : 2 * snapshotDelayMs);
    this.watch.isHidden.set(document.hidden);
    document.addEventListener("visibilitychange", () => {
      this.watch.isHidden.set(document.hidden);
      if (document.hidden) this.#save();
    });
    addEventListener("pagehide", () => this.#save());
    setInterval(() => {
      this.histories.save();
      this.store.expireTimeouts(serverNow());
      if (this.#gateway.isOpen) void this.histories.retryFailed();
    }, maintenanceIntervalMs);
    addEventListener("storage", ({ key }) => {
      if (key === loginKey) this.#onLoginChanged(readLogin());
    });
    const mentions = new Computed(() => this.store.mentionCount() + remoteMentions.get());
    mentions.subscribe(() => this.notifications.setBadge(mentions.get()));
    if (!readLogin()) {
      try {
        await this.auth.ensureFresh();
      } catch {
        this.phase.set("out");
      }
    }
    this.#startSession();
  }

  async #loadBackground(): Promise<void> {
    try {
      const { BackgroundServices } = await import("./page/background-services");
      this.#background = new BackgroundServices({
        api: this.api,
        store: this.store,
        notifications: this.notifications,
        upgrade: this.upgrade,
        drafts: this.drafts,
        isOnline: () => this.isSynced.get() && this.connection.get().state === "open",
        withLock,
        onActivity: (isActive) => this.#gateway.setActive(isActive),
        onWake: () => this.wake(),
      });
    } catch {
      // The line broke while it loaded: everything else works, and the next visit has it.
    }
  }

  register(account: BodyOf<"POST", "/auth/register">): Promise<{ pending?: boolean }> {
    return this.postAuth("/auth/register", account);
  }

  logIn(account: { login: string; password: string }): Promise<{ ticket?: string }> {
    return this.postAuth("/auth/login", account);
  }

  async logOut(): Promise<void> {
    try {
      await this.api.post("/auth/logout", {});
    } catch (error) {
      // One that is over already needs no end.
      if (!(error instanceof ApiError) || error.status !== 401) throw error;
    }
    await this.#endSession();
  }

  /** Deletes the data of the login that has ended, because others may sit here next. */
  #forget(user?: Id): Promise<void> {
    this.#forgotten = this.#forgotten
      .then(() => import("./account/forget"))
      .then(({ forgetAccount }) => withLock("forget", () => forgetAccount(user)))
      .catch(console.warn);
    return this.#forgotten;
  }

  send(payload: Payload): void {
    this.#gateway.send(payload);
  }

  wake(onAlive?: () => void): void {
    this.#gateway.wake(onAlive);
  }

  loadMembers(guild: Id, which: MemberFilter): Promise<void> {
    return this.#gateway.requestMembers(guild, which);
  }

  needMembers(guild: Id, users: Iterable<Id>): void {
    this.#missingMembers.need(guild, users);
  }

  addUser(user: User): void {
    if (!this.#server.users.peek(user.id)) this.#server.users.put(user.id, user);
  }

  async postAuth<T>(path: string, body: object): Promise<T> {
    const response = await fetchJson<AuthResponse | undefined>(globalFetch, path, {
      method: "POST",
      ...jsonRequest(body),
    });
    if (response?.user) {
      this.auth.store(response);
      this.#startSession();
    }
    return response as T;
  }

  /** Connects, and shows the stored snapshot until READY replaces it. */
  #startSession(): void {
    if (browserStorage.get(endedLoginKey)) void this.#forget();
    const user = readLogin()?.user;
    if (user === undefined) return;
    this.#user = user;
    this.#gateway.start();
    this.#opened = this.#open(user);
  }

  async #open(user: Id): Promise<void> {
    this.#otherTabs = new BroadcastChannel(`flux ${user}`);
    this.#otherTabs.onmessage = ({ data }: MessageEvent<OutboxBroadcast & { draft?: Id }>) =>
      data.draft ? this.drafts.onBroadcast(data.draft) : this.outbox.onBroadcast(data);
    try {
      await this.#forgotten;
      const database = await Database.open(`flux ${user}`);
      // The server may refuse the login before the disk has answered.
      const isOver = () => readLogin()?.user !== user;
      if (isOver()) return;
      this.#database = database;
      const histories = new DatabaseHistoryStorage(database);
      if (keepsCopies()) this.histories.setStorage(histories);
      else await database.clear(["channels", "state"]);
      const [saved] = await Promise.all([
        database.get<{ ready: Ready }>("state", snapshotKey),
        this.drafts.open(new DatabaseDraftStorage(database)),
        this.outbox.open(new DatabaseJobStorage(database)),
        keepsCopies() && this.#storedParts.open(database),
      ]);
      void histories.prune().catch(() => {});
      if (!saved || isOver() || this.store.me.get()) return;
      applyEvent(this.#server, { t: "READY", d: saved.ready });
      this.phase.set("in");
    } catch {
      this.hasStorage.set(false);
    }
  }

  /** Waits for what is stored, and returns the catch-up of the channel on screen. */
  async #firstRequest(): Promise<object | undefined> {
    await this.#opened;
    // The stored state is drawn first, which opens the channel.
    if (!this.isSynced.get() && !document.hidden) await wait(0);
    const { open } = this.watch;
    return open ? this.histories.catchUpRequest(open) : undefined;
  }

  /** The page may be gone in a moment. */
  #save(): void {
    this.drafts.flush();
    this.histories.flush();
    this.histories.save();
    this.#saveStore();
  }

  #saveStore(): void {
    clearTimeout(this.#saveTimer);
    this.#saveTimer = undefined;
    this.#savedAt = Date.now();
    const ready = keepsCopies() && this.#background?.snapshot();
    if (!ready) return;
    this.#database?.write([{ shelf: "state", put: { key: snapshotKey, ready } }]).catch(() => {});
    this.#storedParts.save();
  }

  /** Clears all state, in memory and in the browser's storage. */
  #endSession(): Promise<void> {
    this.#storedParts.close();
    writeLogin(undefined);
    this.hasLogin = false;
    this.#gateway.stop();
    this.#otherTabs?.close();
    this.#database = undefined;
    batch(() => {
      this.phase.set("out");
      this.isSynced.set(false);
      this.outbox.close();
      this.drafts.close();
      this.histories.clear();
      this.#missingMembers.clear();
      this.#server.clear();
      emit("LOGGED_OUT");
    });
    // Every tab does this, because each may have saved until now.
    const user = this.#user;
    this.#user = undefined;
    return this.#forget(user);
  }

  /** A message of one's own that is shown does not wait in the outbox as well. */
  #echo({ author, nonce }: Message): void {
    if (nonce !== undefined && author.id === this.store.me.get()?.id) this.outbox.echoed(String(nonce));
  }

  /** Takes the server's time, limits and version of the client. */
  #onHello({ time, client, limits, colors }: ServerInfo, askedAt: number): void {
    syncClock(time, askedAt);
    void this.#backgroundLoaded.then(() => this.#background?.checkForUpdate(client));
    now.set(serverNow());
    serverColors.set(colors ?? "");
    this.limits.set({
      fileSize: limits.attachment_size,
      files: limits.attachments,
      text: limits.message_length,
      restoreSeconds: limits.restore_seconds,
    });
  }

  #onLoginChanged(login: Login | undefined): void {
    const { phase } = this;
    const user = this.store.me.get()?.id;
    if (!login && phase.get() === "in") void this.#endSession();
    else if (login && phase.get() === "out") this.#startSession();
    else if (login && user && login.user !== user) location.reload();
  }

  /** In an unwatched channel, a lower count is the only sign of a deletion. */
  #onMentionsUpdate({ channel_id: channel, mention_count: count }: MentionsUpdate): void {
    if (count >= (this.#server.readStates.peek(channel)?.mention_count ?? 0)) return;
    void this.#backgroundLoaded.then(() => this.#background?.onMentionRemoved(channel));
  }

  #dispatch(event: GatewayEvent): void {
    // It compares the count with the one that the store is about to replace.
    if (event.t === "MENTIONS_UPDATE") this.#onMentionsUpdate(event.d);
    applyEvent(this.#server, event);
    if (event.t === "READY") this.isSynced.set(true);
    if (isOneOf(event, removingEvents)) void this.#opened.then(() => this.#storedParts.deleteLost());
    handle(this.watch.on, event);
    this.histories.handleEvent(event);
    publish(event);
    handle(this.#on, event);
    handle(this.#sideEffects.on, event);
    if (isOneOf(event, frequentEvents)) return;
    this.#saveTimer ??= setTimeout(
      () => this.#backgroundLoaded.then(() => this.#saveStore()),
      Math.max(snapshotDelayMs, this.#savedAt + snapshotIntervalMs - Date.now()),
    );
  }

  readonly #on: Handlers = {
    READY: () => {
      // The field shows with its draft, unless the disk is too slow for that.
      void Promise.race([this.#opened, wait(snapshotDelayMs)]).then(() => {
        if (this.store.me.get()) this.phase.set("in");
      });
      void this.#opened.then(() => this.histories.deleteLost());
      this.#missingMembers.clear();
      void this.histories.resync().then(() => this.histories.retryFailed());
      this.outbox.connected();
    },
    RESUMED: () => {
      void this.histories.retryFailed();
      this.outbox.connected();
    },
    MESSAGE_CREATE: (message) => {
      // A message that comes before the first screen is drawn still notifies.
      void this.#backgroundLoaded.then(() => this.#background?.onMessage(message));
      // The history of an unwatched channel does not show it yet.
      if (this.watch.subscription(message.channel_id)) this.#echo(message);
    },
    ...onEach(["MESSAGE_DELETE", "MESSAGE_DELETE_BULK"], ({ d }) =>
      this.#backgroundLoaded.then(() => this.#background?.onDeleted(d.channel_id, deletedIds(d))),
    ),
    WATCH_ACK: () =>
      this.#sideEffects.refreshMembers(this.watch.channels.get(), (id) => this.histories.get(id)?.messages ?? []),
  };
}

const globalFetch: typeof fetch = (...request) => fetch(...request);

/** A logout at the home server cannot reach this browser's storage, so a login through a home leaves no messages there. */
function keepsCopies(): boolean {
  return !knownHome.get() && location.pathname !== "/login/home";
}

/** Runs the task in one tab at a time. Plain HTTP has no Web Locks, so there every tab runs its own. */
async function withLock<T>(name: string, task: () => Promise<T>): Promise<T> {
  const { locks } = navigator as { locks?: LockManager };
  return locks ? locks.request(`flux ${name}`, task) : task();
}
