import { ApiError } from "../api/api";
import type { Access } from "../api/http";
import type { Line, WhichMembers } from "../client";
import type { Id } from "../model/types";
import { Cell, together } from "../reactive";
import { Connection, type Deed, type Signal } from "./connection";
import { Op, type Payload, payloadsOf } from "./payloads";

/** The answer to a message that was sent over the gateway: it is stored. */
export interface Sent {
  id: Id;
  seq: number;
  timestamp: string;
}

export interface GatewayWorld {
  readonly access: Access;
  /** Takes an event. All events that come close together are one change to whoever watches. */
  dispatch(t: string, d: unknown): void;
  /** The login is over: it was ended elsewhere. */
  ended(): void;
}

interface Waiting {
  done(answer: unknown): void;
  failed(error: Error): void;
}

/** Events that arrive within one screen frame are shown together. */
const frame = 16;
/** The server answers within 30 s, be it with a refusal. */
const answerTime = 35_000;

/** The WebSocket around `Connection`: performs its deeds, keeps its timer, and tells it what happens to the page. */
export class Gateway {
  readonly line = new Cell<Line>({ state: "connecting" });
  readonly #world: GatewayWorld;
  readonly #connection = new Connection(Math.random);
  #socket: WebSocket | undefined;
  /** The number of the socket that is wanted; 0 for none. */
  #wanted = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #events: { t: string; d: unknown }[] = [];
  #due = 0;
  #flushed = 0;
  #flush: ReturnType<typeof setTimeout> | undefined;
  /** Who waits for the answer to a payload, by its nonce. */
  readonly #waiting = new Map<string, Waiting>();
  #nonces = 0;

  constructor(world: GatewayWorld) {
    this.#world = world;
  }

  /** Watches the page: whether somebody looks at it, whether it sleeps, whether there is a network. */
  attend(): void {
    const look = () => this.#take({ is: "around", online: navigator.onLine, visible: !document.hidden });
    for (const name of ["online", "offline"]) addEventListener(name, look);
    document.addEventListener("visibilitychange", look);
    addEventListener("pageshow", () => this.wake());
    look();
  }

  start(): void {
    this.#take({ is: "wanted" });
  }

  stop(): void {
    this.#take({ is: "unwanted" });
  }

  wake(): void {
    this.#take({ is: "woken" });
  }

  /** Whether somebody sits at the page. */
  attended(present: boolean): void {
    this.#take({ is: "attended", present });
  }

  /** Sends a message (docs/api/protocol.md, "Sending over the socket"). Fails with status 0 when its fate is not known. */
  send(message: { nonce: string; [key: string]: unknown }): Promise<Sent> {
    return this.#ask({ op: Op.send, d: message }, message.nonce) as Promise<Sent>;
  }

  /** Asks for members of a guild; they come as events before this ends. */
  async members(guild: Id, which: WhichMembers): Promise<void> {
    const chosen = which === "all" ? { query: "", limit: 0 } : "users" in which ? { user_ids: which.users } : which;
    this.#nonces += 1;
    const nonce = `members ${this.#nonces}`;
    const d = { guild_id: guild, limit: 100, presences: true, ...chosen, nonce };
    await this.#ask({ op: Op.members, d }, nonce);
  }

  /** Sends a payload that has no answer. It is dropped while there is no session. */
  tell(payload: Payload): void {
    if (this.isOpen) this.#post(payload);
  }

  get isOpen(): boolean {
    return this.#connection.state.at === "open";
  }

  #ask(payload: Payload, nonce: string): Promise<unknown> {
    if (!this.isOpen) return Promise.reject(noAnswer());
    return new Promise((done, failed) => {
      const late = setTimeout(() => this.#waiting.get(nonce)?.failed(noAnswer()), answerTime);
      const end = () => {
        clearTimeout(late);
        this.#waiting.delete(nonce);
      };
      this.#waiting.set(nonce, {
        done(answer) {
          end();
          done(answer);
        },
        failed(error) {
          end();
          failed(error);
        },
      });
      this.#post(payload);
    });
  }

  #take(signal: Signal): void {
    for (const deed of this.#connection.take(signal, Date.now())) this.#perform(deed);
    const { due } = this.#connection;
    // Most events leave the time as it is.
    if (due !== this.#due || signal.is !== "payload") {
      this.#due = due;
      clearTimeout(this.#timer);
      if (Number.isFinite(due))
        this.#timer = setTimeout(() => this.#take({ is: "due" }), Math.max(0, due - Date.now()));
    }
    this.#tellLine();
  }

  #perform(deed: Deed): void {
    switch (deed.do) {
      case "dial":
        this.#wanted = deed.socket;
        void this.#dial(deed.socket, deed.renew);
        return;
      case "send":
        this.#post(deed.payload);
        return;
      case "close":
        this.#wanted = 0;
        this.#socket?.close(deed.code);
        this.#socket = undefined;
        for (const waiting of [...this.#waiting.values()]) waiting.failed(noAnswer());
        return;
      case "dispatch":
        this.#events.push(deed);
        return;
      case "pass":
        if (deed.payload.op === Op.sent) this.#answered(deed.payload.d as { nonce: string });
        return;
    }
  }

  async #dial(number: number, renew: boolean): Promise<void> {
    const { access, ended } = this.#world;
    try {
      if (renew) access.refused();
      await access.fresh();
    } catch (error) {
      if (error instanceof ApiError && error.status === 401) ended();
      else this.#take({ is: "closed", socket: number, code: 0 });
      return;
    }
    if (this.#wanted !== number) return;
    const socket = new WebSocket(`${location.origin.replace(/^http/, "ws")}/gateway?v=10&encoding=json&batch=1`);
    this.#socket = socket;
    socket.onmessage = ({ data }) => {
      if (this.#wanted !== number) return;
      for (const payload of payloadsOf(String(data))) this.#take({ is: "payload", socket: number, payload });
      this.#deliver();
    };
    socket.onclose = ({ code }) => this.#take({ is: "closed", socket: number, code: code === 1006 ? 0 : code });
  }

  #post(payload: Payload): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(payload));
  }

  /** Passes events on: at once after a pause, and at most once a frame when many come. Nobody sees a hidden page. */
  #deliver(): void {
    if (this.#events.length === 0 || this.#flush !== undefined) return;
    const wait = document.hidden ? 0 : this.#flushed + frame - performance.now();
    if (wait <= 0) this.#flushNow();
    else this.#flush = setTimeout(() => this.#flushNow(), wait);
  }

  #flushNow(): void {
    this.#flush = undefined;
    this.#flushed = performance.now();
    const events = this.#events;
    this.#events = [];
    together(() => {
      for (const { t, d } of events) {
        this.#world.dispatch(t, d);
        if (t === "GUILD_MEMBERS_CHUNK") this.#heardMembers(d as Chunk);
      }
    });
  }

  #heardMembers({ nonce, chunk_index: index, chunk_count: count }: Chunk): void {
    if (nonce !== undefined && index + 1 === count) this.#waiting.get(nonce)?.done(undefined);
  }

  #answered(answer: { nonce: string; error?: { code: number; message: string; retry_after?: number } }): void {
    const waiting = this.#waiting.get(answer.nonce);
    const error = answer.error;
    if (!error) waiting?.done(answer);
    else waiting?.failed(new ApiError(statusOf(error.code), error.code, error.message, {}, error.retry_after));
  }

  #tellLine(): void {
    const { state, isOnline } = this.#connection;
    if (state.at === "waiting") {
      this.line.set(isOnline ? { state: "away", retryAt: state.until } : { state: "offline" });
      return;
    }
    const told = this.line.get().state;
    // A try that may fail like the one before is no news: what the page says of it would come and go.
    if (state.at === "opening" && (told === "away" || (told === "offline" && !isOnline))) return;
    const now = state.at === "open" ? "open" : "connecting";
    if (told !== now) this.line.set({ state: now });
  }
}

interface Chunk {
  nonce?: string;
  chunk_index: number;
  chunk_count: number;
}

function noAnswer(): ApiError {
  return new ApiError(0, 0, "No answer came from the server.");
}

/** The status that REST would have answered with: the gateway tells the code alone. */
function statusOf(code: number): number {
  if (code === 429) return 429;
  if (code === 130_000) return 503;
  return code >= 50_000 && code < 50_035 ? 403 : 400;
}
