import { ApiError } from "../api/api";
import type { Auth } from "../api/http";
import type { ConnectionStatus, MemberFilter } from "../client";
import { isOneOf } from "../event-bus";
import type { GatewayEvent, GatewayEvents } from "../event-map";
import type { Id } from "../model/types";
import { batch, Cell } from "../reactive";
import { type Action, Connection, type Input } from "./connection";
import { HeldParts } from "./parts";
import type { ServerInfo } from "./payloads";
import { Op, type Payload, parsePayloads, type SocketResponse } from "./payloads";

/** The server's confirmation that a message sent over the gateway is stored. */
export interface SendAck {
  id: Id;
  seq: number;
  timestamp: string;
}

export interface GatewayDeps {
  readonly auth: Auth;
  /** Takes an event. All events that come close together are one change to whoever watches. */
  dispatch(event: GatewayEvent): void;
  onLoggedOut(): void;
  /** Resolves to the channels that a new session watches, and the request that it will probably make first. */
  onIdentify(): Promise<{ watch: readonly Id[]; request?: object | undefined }>;
  /** `askedAt` is when the socket began to open. */
  onHello?(server: ServerInfo, askedAt: number): void;
}

interface PendingRequest {
  resolve(response: unknown): void;
  reject(error: Error): void;
}

/** Events that arrive within one frame are dispatched as one batch. */
const frameMs = 16;
/** The server responds within 30 s, if only with an error. */
const responseTimeoutMs = 35_000;
const sessionLostCloseCode = 4003;
const earlyNonce = "first";
/** The events that cannot outdate the response to the request that went with IDENTIFY. */
const keepsEarlyResponse = [
  "READY",
  "MEMBER_LIST_UPDATE",
  "GUILD_MEMBERS_CHUNK",
  "PRESENCE_UPDATE",
  "SESSIONS_REPLACE",
  "TYPING_START",
] as const;

/** The I/O around `Connection`: it owns the WebSocket and the timer, performs the actions, and reports page events. */
export class Gateway {
  readonly status = new Cell<ConnectionStatus>({ state: "connecting" });
  readonly parts = new HeldParts();
  readonly #deps: GatewayDeps;
  readonly #connection = new Connection(Math.random);
  #socket: WebSocket | undefined;
  /** The current socket's number, or 0. */
  #currentSocket = 0;
  #spare: { number: number; socket?: WebSocket } | undefined;
  readonly #onAlive = new Set<() => void>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #events: { t: string; d: unknown }[] = [];
  #deadline = 0;
  #flushedAt = 0;
  #flushTimer: ReturnType<typeof setTimeout> | undefined;
  /** The requests in flight, by nonce. */
  readonly #pending = new Map<string, PendingRequest>();
  #nonces = 0;
  /** The request that went with IDENTIFY, as JSON. It has a `response` once READY shows that the server will answer. */
  #early: { request: string; response?: Promise<unknown> } | undefined;

  constructor(deps: GatewayDeps) {
    this.#deps = deps;
  }

  /** Listens for changes of visibility and network. */
  watchPage(): void {
    const update = () => this.#handle({ type: "page", online: navigator.onLine, visible: !document.hidden });
    for (const name of ["online", "offline"]) addEventListener(name, update);
    document.addEventListener("visibilitychange", () => {
      // The failures of a page in a pocket say nothing about the attempt that begins now.
      if (!document.hidden && this.status.get().state === "reconnecting") this.status.set({ state: "connecting" });
      update();
    });
    addEventListener("pageshow", () => this.wake());
    update();
  }

  start(): void {
    this.#handle({ type: "start" });
  }

  stop(): void {
    this.#handle({ type: "stop" });
    this.#events = [];
    this.parts.clear();
  }

  wake(onAlive?: () => void): void {
    if (onAlive && this.isOpen) this.#onAlive.add(onAlive);
    this.#handle({ type: "wake" });
  }

  setActive(present: boolean): void {
    this.#handle({ type: "activity", present });
  }

  /** Sends a message (docs/api/extensions.md, "Sending over the socket"). Rejects with status 0 when the outcome is unknown. */
  sendMessage(message: { nonce: string; [key: string]: unknown }): Promise<SendAck> {
    return this.#request({ op: Op.send, d: message }, message.nonce) as Promise<SendAck>;
  }

  /** The members arrive as events before the promise resolves. `inParts` is for those that every session asks for. */
  async requestMembers(guild: Id, which: MemberFilter, inParts = false): Promise<void> {
    const chosen = "users" in which ? { user_ids: which.users } : which;
    this.#nonces += 1;
    const nonce = `members ${this.#nonces}`;
    const parts = inParts && this.isOpen ? this.parts.claim("GUILD_MEMBERS_CHUNK") : undefined;
    const d = { guild_id: guild, limit: 100, presences: true, ...chosen, nonce, parts };
    await this.#request({ op: Op.members, d }, nonce);
  }

  /** Makes a request (docs/api/extensions.md, "Requests over the socket"). Resolves to undefined if no response can come. */
  async request(request: object): Promise<SocketResponse | undefined> {
    if (!this.isOpen || !this.#connection.isOnline) return undefined;
    this.#nonces += 1;
    const nonce = `request ${this.#nonces}`;
    const early = this.#early?.request === JSON.stringify(request) ? this.#early.response : undefined;
    if (early) this.#early = undefined;
    const response = await (early ??
      this.#request({ op: Op.request, d: { ...request, nonce } }, nonce).catch(() => {}));
    // A page must not overtake the events before it, or their reactions would count twice.
    if (this.#events.length > 0) this.#flushNow();
    return response as SocketResponse | undefined;
  }

  /** Sends a payload that has no response. It is dropped while there is no session. */
  send(payload: Payload): void {
    if (!this.isOpen) return;
    const { op, d } = payload as { op: number; d: { range?: unknown } };
    const isList = op === Op.memberList && d.range;
    this.#post(isList ? { op, d: { ...d, parts: this.parts.claim("MEMBER_LIST_UPDATE") } } : payload);
  }

  get isOpen(): boolean {
    return this.#connection.state.at === "open";
  }

  #request(payload: Payload, nonce: string): Promise<unknown> {
    if (!this.isOpen) return Promise.reject(networkError());
    this.#post(payload);
    return this.#response(nonce);
  }

  #response(nonce: string): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.#pending.get(nonce)?.reject(networkError()), responseTimeoutMs);
      const end = () => {
        clearTimeout(timer);
        this.#pending.delete(nonce);
      };
      this.#pending.set(nonce, {
        resolve(response) {
          end();
          resolve(response);
        },
        reject(error) {
          end();
          reject(error);
        },
      });
    });
  }

  #handle(input: Input): void {
    for (const action of this.#connection.handle(input, Date.now())) this.#perform(action);
    const { deadline } = this.#connection;
    // Most events leave the time as it is.
    if (deadline !== this.#deadline || input.type !== "payload") {
      this.#deadline = deadline;
      clearTimeout(this.#timer);
      if (Number.isFinite(deadline))
        this.#timer = setTimeout(() => this.#handle({ type: "timeout" }), Math.max(0, deadline - Date.now()));
    }
    this.#updateStatus();
  }

  #perform(action: Action): void {
    switch (action.type) {
      case "connect":
        this.#currentSocket = action.socket;
        void this.#connect(action.socket, action.renew);
        return;
      case "openSpare":
        this.#spare = { number: action.socket };
        void this.#connect(action.socket, false);
        return;
      case "closeSpare":
        this.#spare?.socket?.close();
        this.#spare = undefined;
        return;
      case "switchToSpare":
        this.#currentSocket = this.#spare?.number ?? 0;
        this.#socket = this.#spare?.socket;
        this.#spare = undefined;
        return;
      case "send":
        if (action.payload.op === Op.identify || action.payload.op === Op.resume) void this.#identify(action.payload);
        else this.#post(action.payload);
        return;
      case "close":
        this.#currentSocket = 0;
        this.#socket?.close(action.code);
        this.#socket = this.#early = undefined;
        this.#onAlive.clear();
        for (const pending of [...this.#pending.values()]) pending.reject(networkError());
        return;
      case "dispatch":
        this.#events.push(action);
        if (action.t === "READY") this.#onReady(action.d as object);
        return;
      case "forward": {
        const response = action.payload.d as { nonce: string };
        if (action.payload.op === Op.sent) this.#onSendAck(response);
        if (action.payload.op === Op.response) this.#pending.get(response.nonce)?.resolve(response);
        if (action.payload.op === Op.heartbeatAck) this.#onHeartbeatAck();
        return;
      }
    }
  }

  /** Sends IDENTIFY, or the RESUME that carries it, with what the client holds and shows. */
  async #identify({ op, d }: Payload): Promise<void> {
    const socket = this.#socket;
    const { watch, request } = await this.#deps.onIdentify();
    if (socket !== this.#socket) return;
    this.#early = request && { request: JSON.stringify(request) };
    const more = { watch, parts: this.parts.claim("READY"), request: request && { ...request, nonce: earlyNonce } };
    const body = d as { identify?: object };
    this.#post({ op, d: { ...body, ...(body.identify ? { identify: { ...body.identify, ...more } } : more) } });
  }

  #onReady(d: object): void {
    if (this.#early && "parts" in d) this.#early.response = this.#response(earlyNonce).catch(() => {});
    this.#updateStatus();
    // From here on payloads go to the new session, so nobody may go on with the old one's state.
    this.#flushNow();
  }

  /** Returns the whole event, and is the one place that trusts its type. If the stored parts are damaged, a session without them begins. */
  #parse(t: string, d: unknown): GatewayEvent | undefined {
    try {
      return { t, d: this.parts.take(t, d) } as GatewayEvent;
    } catch {
      this.parts.clear();
      this.#handle({ type: "closed", socket: this.#currentSocket, code: sessionLostCloseCode });
      return undefined;
    }
  }

  #onHeartbeatAck(): void {
    const waiting = [...this.#onAlive];
    if (waiting.length === 0 || !this.isOpen) return;
    this.#onAlive.clear();
    this.#flushNow();
    for (const onAlive of waiting) onAlive();
  }

  async #connect(number: number, renew: boolean): Promise<void> {
    const { auth, onLoggedOut } = this.#deps;
    try {
      if (renew) auth.invalidate();
      await auth.ensureFresh();
    } catch (error) {
      if (error instanceof ApiError && error.status === 401) onLoggedOut();
      else this.#handle({ type: "closed", socket: number, code: 0 });
      return;
    }
    const spare = this.#spare?.number === number && this.#spare;
    if (!spare && this.#currentSocket !== number) return;
    const socket = new WebSocket(
      `${location.origin.replace(/^http/, "ws")}/gateway?v=10&encoding=json&batch=1&requests=1&server=1`,
    );
    if (spare) spare.socket = socket;
    else this.#socket = socket;
    const askedAt = Date.now();
    socket.onmessage = ({ data }) => {
      for (const payload of parsePayloads(String(data))) {
        this.#handle({ type: "payload", socket: number, payload });
        if (payload.op === Op.hello) this.#deps.onHello?.((payload.d as { server: ServerInfo }).server, askedAt);
      }
      this.#deliver();
    };
    socket.onclose = ({ code }) => this.#handle({ type: "closed", socket: number, code: code === 1006 ? 0 : code });
  }

  #post(payload: Payload): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(payload));
  }

  /** Passes events on: at once after a pause, and at most once a frame when many come. Nobody sees a hidden page. */
  #deliver(): void {
    if (this.#events.length === 0 || this.#flushTimer !== undefined) return;
    const wait = document.hidden ? 0 : this.#flushedAt + frameMs - performance.now();
    if (wait <= 0) this.#flushNow();
    else this.#flushTimer = setTimeout(() => this.#flushNow(), wait);
  }

  #flushNow(): void {
    clearTimeout(this.#flushTimer);
    this.#flushTimer = undefined;
    this.#flushedAt = performance.now();
    const events = this.#events;
    this.#events = [];
    batch(() => {
      for (const { t, d } of events) {
        const event = this.#parse(t, d);
        if (!event) return;
        if (this.#early && !isOneOf(event, keepsEarlyResponse)) this.#early = undefined;
        this.#deps.dispatch(event);
        if (event.t === "GUILD_MEMBERS_CHUNK") this.#onMembersChunk(event.d);
      }
    });
  }

  #onMembersChunk({ nonce, chunk_index: index, chunk_count: count }: GatewayEvents["GUILD_MEMBERS_CHUNK"]): void {
    if (nonce !== undefined && index + 1 === count) this.#pending.get(nonce)?.resolve(undefined);
  }

  #onSendAck(response: { nonce: string; error?: { code: number; message: string; retry_after?: number } }): void {
    const pending = this.#pending.get(response.nonce);
    const error = response.error;
    if (!error) pending?.resolve(response);
    else pending?.reject(new ApiError(statusOf(error.code), error.code, error.message, {}, error.retry_after));
  }

  #updateStatus(): void {
    const { state, isOnline } = this.#connection;
    if (state.at === "waiting") {
      this.status.set(isOnline ? { state: "reconnecting", retryAt: state.until } : { state: "offline" });
      return;
    }
    const shown = this.status.get().state;
    if (state.at === "opening" && (state.isQueued || shown === "queued")) {
      if (shown !== "queued") this.status.set({ state: "queued" });
      return;
    }
    // A try that may fail like the one before is no news: what the page says of it would come and go.
    if (state.at === "opening" && (shown === "reconnecting" || (shown === "offline" && !isOnline))) return;
    const now = state.at === "open" ? "open" : "connecting";
    if (shown !== now) this.status.set({ state: now });
  }
}

function networkError(): ApiError {
  return new ApiError(0, 0, "No answer came from the server.");
}

/** The status that REST would have answered with: the gateway tells the code alone. */
function statusOf(code: number): number {
  if (code === 429) return 429;
  if (code === 130_000) return 503;
  return code >= 50_000 && code < 50_035 ? 403 : 400;
}
