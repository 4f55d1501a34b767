import { AccessKeeper, type Grant, type Login } from "./account/token-refresher";
import { type Api, ApiError } from "./api/api";
import { call, HttpApi, json } from "./api/http";
import { uploader } from "./api/upload";
import type { Client, Limits, Phase, WhichMembers } from "./client";
import { serverNow } from "./clock";
import { Database } from "./database/database";
import { announce } from "./event-bus";
import { Gateway } from "./gateway/gateway";
import type { Payload } from "./gateway/payloads";
import { ChannelHistories } from "./history/channel-histories";
import { DatabaseHistoryKeep } from "./history/history-storage";
import { now } from "./i18n/times";
import type { Id, Message } from "./model/types";
import { LocalNotices } from "./notifications/local-notifications";
import { DatabaseDraftKeep } from "./outbox/draft-storage";
import { Courier } from "./outbox/job-sender";
import { DatabaseKeep } from "./outbox/job-storage";
import { LocalDrafts } from "./outbox/local-drafts";
import { LocalOutbox, type News } from "./outbox/local-outbox";
import type { Companions } from "./page/background-services";
import { settle, settled } from "./page/first-paint";
import { queries } from "./query/shared";
import { Cell, Derived, together } from "./reactive";
import { FollowUps } from "./side-effects";
import { apply } from "./store/events";
import { Memory } from "./store/memory-store";
import { MissingMembers } from "./store/missing-members";
import { snapshot, snapshotKey } from "./store/snapshot";
import type { WirePresence } from "./store/wire";

const regularly = 10_000;
const soon = 2000;
const rarely = 30_000;
/** The length of a message on nodes of earlier builds, which do not tell it. */
const usualLength = 2000;
const loginKey = "flux.login";

/** Joins the parts of core: what one of them tells goes to the others from here. */
export class FluxClient implements Client {
  readonly phase = new Cell<Phase>("starting");
  readonly isTold = new Cell(false);
  readonly limits = new Cell<Limits>({ fileSize: 25 << 20, files: 10, text: usualLength });
  readonly remembers = new Cell(true);
  readonly upgrade = new Cell<(() => void) | null>(null);
  readonly queries = queries;
  readonly store = new Memory();
  readonly notices = new LocalNotices();
  #companions: Companions | undefined;
  readonly #accompanied = settled.then(() => this.#accompany());

  readonly #access = new AccessKeeper({
    now: Date.now,
    refresh: () => call<Grant>(fetchNow, "/auth/refresh", { method: "POST", ...json({}) }),
    read: readLogin,
    write: writeLogin,
    alone: (task) => alone("refresh", task),
  });
  readonly api: Api = new HttpApi(this.#access);

  readonly #gateway = new Gateway({
    access: this.#access,
    dispatch: (t, d) => this.#dispatch(t, d),
    ended: () => this.#leave(),
  });
  readonly line = this.#gateway.line;

  readonly outbox: LocalOutbox = new LocalOutbox({
    courier: new Courier({
      api: this.api,
      upload: uploader(this.#access),
      me: () => this.store.me.get(),
      send: (message) => this.#gateway.send(message),
    }),
    isOpen: () => this.#gateway.isOpen,
    head: (channel) => this.store.heads.peek(channel) ?? { epoch: 0, seq: 0 },
    fileLimit: () => this.limits.get().fileSize,
    settled: ({ t, d }) => this.histories.know(t, d),
    alone: (task) => alone("outbox", task),
    tell: (news) => this.#others?.postMessage(news),
  });
  readonly drafts = new LocalDrafts((draft) => this.#others?.postMessage({ draft }));

  readonly histories: ChannelHistories = new ChannelHistories({
    api: this.api,
    store: this.store,
    overlay: (channel, messages) => this.outbox.overlay(channel, messages),
    loaded: (channel, messages) => {
      this.#followUps.meet(channel, messages);
      for (const message of messages) this.#echo(message);
    },
    opened: (channel) => {
      void this.#followUps.readReceipts(channel);
      // A new session knows no members of a large guild.
      this.#followUps.meet(channel, this.histories.get(channel)?.messages ?? []);
    },
  });
  readonly #missing = new MissingMembers(this.store, (guild, users) => this.#gateway.members(guild, { users }));
  readonly #followUps = new FollowUps(this.api, this.store, this.#missing);

  #database: Database | undefined;
  /** Other tabs of the same person. */
  #others: BroadcastChannel | undefined;
  /** When the store was kept for the next start, and the timer for the next time. */
  #saved = 0;
  #saving: ReturnType<typeof setTimeout> | undefined;
  /** Ends when it is known what earlier visits have left. */
  #opened: Promise<void> = Promise.resolve();

  /** Finds out who is logged in, and begins. */
  async start(): Promise<void> {
    this.#gateway.attend();
    this.notices.start();
    // A tab in the background draws nothing, and still has to notify.
    setTimeout(settle, document.hidden ? 0 : 2 * soon);
    document.addEventListener("visibilitychange", () => {
      if (document.hidden) this.#save();
    });
    addEventListener("pagehide", () => this.#save());
    setInterval(() => {
      this.histories.save();
      this.store.look(serverNow());
      if (this.#gateway.isOpen) void this.histories.repair();
    }, regularly);
    addEventListener("storage", ({ key }) => {
      if (key === loginKey) this.#heardLogin(readLogin());
    });
    const calls = new Derived(() => this.#calls());
    calls.watch(() => this.notices.count(calls.get()));
    if (!readLogin()) {
      try {
        await this.#access.fresh();
      } catch {
        this.phase.set("out");
        return;
      }
    }
    this.#enter();
  }

  async #accompany(): Promise<void> {
    try {
      const { Companions } = await import("./page/background-services");
      this.#companions = new Companions({
        store: this.store,
        notices: this.notices,
        upgrade: this.upgrade,
        attended: (present) => this.#gateway.attended(present),
        woken: () => this.wake(),
      });
    } catch {
      // The line broke while it loaded: everything else works, and the next visit has it.
    }
  }

  async register(account: {
    username: string;
    password: string;
    global_name?: string;
    invite?: string;
  }): Promise<void> {
    await this.begin("/auth/register", account);
  }

  logIn(account: { login: string; password: string }): Promise<{ ticket?: string }> {
    return this.begin("/auth/login", account);
  }

  async logOut(): Promise<void> {
    try {
      await this.api.post("/auth/logout", {});
    } catch (error) {
      // One that is over already needs no end.
      if (!(error instanceof ApiError) || error.status !== 401) throw error;
    }
    // Others may sit here next. What was written and not sent stays for its author.
    await this.#database?.clear(["channels", "state"]).catch(() => {});
    await globalThis.caches?.delete("pictures").catch(() => {});
    this.#leave();
  }

  foresee(event: string, data: unknown): void {
    apply(this.store, event, data);
    this.histories.ephemeral.take(event, data as Message);
  }

  tell(payload: Payload): void {
    this.#gateway.tell(payload);
  }

  wake(): void {
    this.#gateway.wake();
  }

  loadMembers(guild: Id, which: WhichMembers): Promise<void> {
    return this.#gateway.members(guild, which);
  }

  async begin<T>(path: string, body: object): Promise<T> {
    const answer = await call<Grant | undefined>(fetchNow, path, { method: "POST", ...json(body) });
    if (answer?.user) {
      this.#access.granted(answer);
      this.#enter();
    }
    return answer as T;
  }

  /** Somebody is logged in. What their last visit has left shows at once, and the server's word replaces it. */
  #enter(): void {
    const user = readLogin()?.user;
    if (user === undefined) return;
    this.#gateway.start();
    this.#opened = this.#open(user);
  }

  async #open(user: Id): Promise<void> {
    this.#others = new BroadcastChannel(`flux ${user}`);
    this.#others.onmessage = ({ data }: MessageEvent<News & { draft?: Id }>) =>
      data.draft ? this.drafts.heard(data.draft) : this.outbox.heard(data);
    try {
      const database = await Database.open(`flux ${user}`);
      this.#database = database;
      const histories = new DatabaseHistoryKeep(database);
      this.histories.enter(histories);
      const [kept] = await Promise.all([
        database.get<{ ready: unknown }>("state", snapshotKey),
        this.drafts.open(new DatabaseDraftKeep(database)),
        this.outbox.open(new DatabaseKeep(database)),
      ]);
      void histories.tidy().catch(() => {});
      if (!kept || this.store.me.get()) return;
      apply(this.store, "READY", kept.ready);
      this.phase.set("in");
    } catch {
      this.remembers.set(false);
    }
  }

  /** The page may be gone in a moment. */
  #save(): void {
    this.drafts.flush();
    this.histories.flush();
    this.histories.save();
    this.#saveStore();
  }

  #saveStore(): void {
    clearTimeout(this.#saving);
    this.#saving = undefined;
    this.#saved = Date.now();
    const ready = snapshot(this.store);
    if (ready) this.#database?.write([{ shelf: "state", put: { key: snapshotKey, ready } }]).catch(() => {});
  }

  /** The login is over. What was written and not sent stays, and waits for its author. */
  #leave(): void {
    writeLogin(undefined);
    this.#gateway.stop();
    this.#others?.close();
    this.#database = undefined;
    together(() => {
      this.phase.set("out");
      this.isTold.set(false);
      this.outbox.close();
      this.drafts.close();
      this.histories.clear();
      this.#missing.clear();
      this.store.clear();
      queries.clear();
      announce("LOGGED_OUT");
    });
  }

  /** A message of one's own that is shown does not wait in the outbox as well. */
  #echo({ author, nonce }: Message): void {
    if (nonce !== undefined && author.id === this.store.me.get()?.id) this.outbox.echoed(String(nonce));
  }

  /** How large files may be is the operator's choice, and may be another after an upgrade. */
  async #askLimits(): Promise<void> {
    const { limits } = await this.api.get<Gate>("/gateway").catch((): Gate => ({}));
    // The response has also told the server's time.
    now.set(serverNow());
    if (!limits) return;
    this.limits.set({
      fileSize: limits.attachment_size,
      files: limits.attachments,
      text: limits.message_length ?? usualLength,
    });
  }

  /** Another tab has logged in, or out. */
  #heardLogin(login: Login | undefined): void {
    const { phase } = this;
    const user = this.store.me.get()?.id;
    if (!login && phase.get() === "in") this.#leave();
    else if (login && phase.get() === "out") this.#enter();
    else if (login && user && login.user !== user) location.reload();
  }

  #dispatch(t: string, d: unknown): void {
    apply(this.store, t, d);
    this.histories.take(t, d);
    announce(t, d);
    // State that changes all the time is not worth a save of everything.
    if (!/^(MESSAGE|TYPING|PRESENCE|READ_|VOICE)/.test(t)) {
      this.#saving ??= setTimeout(() => this.#saveStore(), Math.max(soon, this.#saved + rarely - Date.now()));
    }
    switch (t) {
      case "READY":
        this.isTold.set(true);
        // The field shows with its draft, unless the disk is too slow for that.
        void Promise.race([this.#opened, new Promise((late) => setTimeout(late, soon))]).then(() => {
          if (this.store.me.get()) this.phase.set("in");
        });
        this.#missing.clear();
        void this.#askLimits();
        this.#companions?.look();
        void this.histories.renewed().then(() => this.histories.repair());
        this.outbox.connected();
        return;
      case "RESUMED":
        this.#companions?.look();
        void this.histories.repair();
        this.histories.flush();
        this.outbox.connected();
        return;
      case "MESSAGE_CREATE": {
        // A message that comes before the first screen is drawn still notifies.
        void this.#accompanied.then(() => this.#companions?.hear(d as Message));
        this.#echo(d as Message);
        return;
      }
      case "MESSAGE_DELETE":
      case "MESSAGE_DELETE_BULK": {
        const { channel_id, id, ids = [id] } = d as { channel_id: Id; id: Id; ids?: Id[] };
        void this.#followUps.findLast(channel_id, ids);
        return;
      }
      case "PRESENCE_UPDATE": {
        // Somebody who comes online in a large guild may not be known yet.
        const { guild_id, user, status } = d as WirePresence;
        if (guild_id && status !== "offline") this.#missing.need(guild_id, [user.id]);
        return;
      }
      case "TYPING_START": {
        const { channel_id, user_id } = d as { channel_id: Id; user_id: Id };
        this.#followUps.typing(channel_id, user_id);
        return;
      }
    }
  }

  #calls(): number {
    const guilds = this.store.guildOrder.get().map((guild) => this.store.unread({ guild }).mentions);
    return guilds.reduce((sum, mentions) => sum + mentions, this.store.unread("direct").mentions);
  }
}

/** The part of the `GET /gateway` response that is used here. */
interface Gate {
  limits?: { attachment_size: number; attachments: number; message_length?: number };
}

const fetchNow: typeof fetch = (...request) => fetch(...request);

/** Who is logged in where the browser stores nothing. */
let loginHere: Login | undefined;

function readLogin(): Login | undefined {
  try {
    return JSON.parse(localStorage.getItem(loginKey) ?? "null") ?? undefined;
  } catch {
    return loginHere;
  }
}

function writeLogin(login: Login | undefined): void {
  loginHere = login;
  try {
    if (login) localStorage.setItem(loginKey, JSON.stringify(login));
    else localStorage.removeItem(loginKey);
  } catch {
    // It lasts as long as the page.
  }
}

/** Runs the task in one tab at a time; on plain HTTP browsers cannot see to that, and every tab runs its own. */
async function alone<T>(name: string, task: () => Promise<T>): Promise<T> {
  const { locks } = navigator as { locks?: LockManager };
  return locks ? locks.request(`flux ${name}`, task) : task();
}
