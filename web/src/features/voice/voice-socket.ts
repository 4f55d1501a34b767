import { type Payload, parsePayloads } from "../../core/gateway/payloads";
import type { Id } from "../../core/model/types";

const Op = { identify: 0, ready: 2, heartbeat: 3, resume: 7, resumed: 9 } as const;
/** A heartbeat must be answered before the next one, so a dead socket is found within two of these. */
const tickMs = 1000;
/** A stage may have 10,000 listeners, so they beat less often. */
const audienceTicks = 4;
/** A spare socket that has not opened after so many ticks is replaced. */
const spareTicks = 3;
/** From this code on, the server has closed the socket on purpose. */
const firstServerCloseCode = 4000;

export interface VoiceIdentity {
  readonly server_id: Id;
  readonly user_id: Id;
  readonly session_id: string;
  readonly token: string;
}

interface VoiceSocketDeps {
  isAudience(): boolean;
  onPayload(payload: Payload): void;
  /** Called once a second while the server does not answer. */
  onSilent(): void;
  /** Another socket has taken over. Payloads may have been lost in both directions. */
  onResumed(): void;
  onClosed(code: number, reason: string): void;
}

/** The voice gateway's socket. When it falls silent, a spare one is opened, and whichever answers first is kept. */
export class VoiceSocket {
  /** When the server last sent anything. */
  heardAt = Date.now();
  readonly #identity: VoiceIdentity;
  readonly #deps: VoiceSocketDeps;
  readonly #timer = setInterval(() => this.#tick(), tickMs);
  #state: "identifying" | "open" | "resuming" = "identifying";
  #socket: WebSocket | undefined;
  #spare: { socket: WebSocket; untilTick: number } | undefined;
  #ticks = 0;
  /** The ticks since the first unanswered heartbeat, with its own. */
  #unanswered = 0;
  #seq = -1;

  constructor(identity: VoiceIdentity, deps: VoiceSocketDeps) {
    this.#identity = identity;
    this.#deps = deps;
    this.#openSpare();
  }

  get isAnswering(): boolean {
    return this.#state === "open" && this.#unanswered < 2;
  }

  /** Dropped until the server has accepted the socket. */
  send(op: number, d: object): void {
    if (this.#state === "open") this.#post(op, d);
  }

  close(): void {
    clearInterval(this.#timer);
    this.#closeSpare();
    this.#socket?.close();
    this.#socket = undefined;
  }

  #tick(): void {
    if (this.#state === "identifying") return;
    this.#ticks += 1;
    if (!this.#socket || this.#unanswered > 0) {
      this.#unanswered += 1;
      if (this.#ticks >= (this.#spare?.untilTick ?? 0)) this.#openSpare();
      this.#deps.onSilent();
    } else if (!this.#deps.isAudience() || this.#ticks % audienceTicks === 0) {
      this.#unanswered = 1;
      this.#post(Op.heartbeat, { t: Date.now(), seq_ack: this.#seq });
    }
  }

  #openSpare(): void {
    this.#closeSpare();
    // Every node relays, and the page's own origin is the one that is known to be reachable.
    const socket = new WebSocket(`${location.origin.replace(/^http/, "ws")}/voice/?v=8`);
    this.#spare = { socket, untilTick: this.#ticks + spareTicks };
    socket.onmessage = ({ data }) => {
      if (socket === this.#spare?.socket) this.#use(socket);
      if (socket === this.#socket) for (const payload of parsePayloads(String(data))) this.#onPayload(payload);
    };
    socket.onclose = ({ code, reason }) => {
      if (socket !== this.#socket && socket !== this.#spare?.socket) return;
      if (this.#state === "identifying" || code >= firstServerCloseCode) this.#deps.onClosed(code, reason);
      else if (socket !== this.#socket) this.#spare = undefined;
      else {
        const wasOpen = this.#state === "open";
        this.#socket = undefined;
        this.#state = "resuming";
        if (wasOpen) this.#tick();
      }
    };
  }

  #closeSpare(): void {
    this.#spare?.socket.close();
    this.#spare = undefined;
  }

  #use(socket: WebSocket): void {
    this.#socket?.close();
    this.#socket = socket;
    this.#spare = undefined;
    if (this.#state === "identifying") this.#post(Op.identify, this.#identity);
    else {
      this.#state = "resuming";
      this.#post(Op.resume, { ...this.#identity, seq_ack: this.#seq });
    }
  }

  #onPayload(payload: Payload & { seq?: number }): void {
    this.#seq = payload.seq ?? this.#seq;
    this.#unanswered = 0;
    this.#closeSpare();
    if (payload.op === Op.ready || payload.op === Op.resumed) this.#state = "open";
    if (this.#state === "open") this.heardAt = Date.now();
    if (payload.op === Op.resumed) this.#deps.onResumed();
    else this.#deps.onPayload(payload);
  }

  #post(op: number, d: object): void {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify({ op, d }));
  }
}
