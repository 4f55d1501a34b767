import { Op, type Payload } from "./payloads";

/** An event on the connection. `socket` names the socket it happened to: late events from an old one are ignored. */
export type Signal =
  | { is: "wanted" }
  | { is: "unwanted" }
  | { is: "payload"; socket: number; payload: Payload }
  /** `code`: the WebSocket's close code; 0 when it never opened, or was not even dialled for want of a line. */
  | { is: "closed"; socket: number; code: number }
  /** The moment has come that `due` named. */
  | { is: "due" }
  /** The page may have slept, or somebody wants to know at once whether the line works. */
  | { is: "woken" }
  | { is: "around"; online: boolean; visible: boolean }
  /** Whether somebody sits at the page, or has been away for long. */
  | { is: "attended"; present: boolean };

/** An action that the shell has to perform in response. */
export type Deed =
  /** `renew`: the server did not take the access cookie. */
  | { do: "dial"; socket: number; renew: boolean }
  | { do: "send"; payload: Payload }
  | { do: "close"; code: number }
  /** An event. READY begins a new session, and what was known may be out of date; RESUMED goes on with the former. */
  | { do: "dispatch"; t: string; d: unknown }
  /** Any other payload, such as the answer to a send. */
  | { do: "pass"; payload: Payload };

export type State =
  | { at: "rest" }
  /** `until`: when to dial again; infinite when only somebody or something can wake it. */
  | { at: "waiting"; until: number }
  /** Dialled; it has until `by` to be told READY or RESUMED. */
  | { at: "opening"; by: number }
  | { at: "open"; since: number };

const never = Number.POSITIVE_INFINITY;
/** A large account on a slow line takes its time. */
const openingTime = 30_000;
const answerTime = 15_000;
/** After a sleep the line is more likely gone than slow. */
const wakingTime = 4000;
/** Whose timer comes so late has slept. */
const sleepLength = 10_000;
/** After a connection that held for so long the next failure counts as the first. */
const steadyTime = 20_000;
const firstPause = 500;
const longestPause = 30_000;

/** The session lives on and is taken up again. 1000 would end it. */
const comingBack = 4000;
const goingAway = 1000;
const badToken = 4004;
/** Client and server speak different protocols: only another try by hand, or another page, makes sense. */
const final = new Set([4010, 4011, 4012, 4013, 4014]);
const sessionGone = new Set([4003, 4005, 4007]);

/**
 * The life of the line to the gateway, without I/O and without a clock: signals go in, deeds come out.
 *
 *     rest ── wanted ──▶ opening ── READY, RESUMED ──▶ open
 *                         ▲   │                         │
 *                     due │   ▼          lost           │
 *                        waiting ◀──────────────────────┘
 */
export class Connection {
  #state: State = { at: "rest" };
  #socket = 0;
  #session: { id: string; s: number } | undefined;
  #failures = 0;
  #renews = false;
  #online = true;
  #visible = true;
  #present = true;
  /** When the next heartbeat is due, how far apart they are, and until when the last one has to be answered. */
  #beat = { at: never, every: 0, answerBy: never };
  readonly #random: () => number;

  /** @param random numbers from 0 to 1, as Math.random gives them. */
  constructor(random: () => number) {
    this.#random = random;
  }

  get state(): State {
    return this.#state;
  }

  get isOnline(): boolean {
    return this.#online;
  }

  /** When `due` is to be signalled; infinite when there is nothing to wait for. */
  get due(): number {
    const { at, answerBy } = this.#beat;
    const state = this.#state;
    if (state.at === "rest") return never;
    if (state.at === "waiting") return state.until;
    return Math.min(state.at === "opening" ? state.by : never, at, answerBy);
  }

  take(signal: Signal, now: number): Deed[] {
    if ("socket" in signal && signal.socket !== this.#socket) return [];
    switch (signal.is) {
      case "wanted":
        return this.#state.at === "rest" ? this.#dial(now) : [];
      case "unwanted":
        this.#session = undefined;
        return this.#leave({ at: "rest" }, goingAway);
      case "payload":
        return this.#read(signal.payload, now);
      case "closed":
        return this.#lose(signal.code, now);
      case "due":
        return this.#tick(now);
      case "woken":
        return this.#wake(now);
      case "around":
        return this.#lookAround(signal.online, signal.visible, now);
      case "attended":
        if (signal.present === this.#present) return [];
        this.#present = signal.present;
        return this.#state.at === "open" ? [{ do: "send", payload: { op: Op.presence, d: this.#presence } }] : [];
    }
  }

  #lookAround(online: boolean, visible: boolean, now: number): Deed[] {
    const isBack = online && !this.#online;
    const isShown = visible && !this.#visible;
    this.#online = online;
    this.#visible = visible;
    if (isBack) this.#failures = 0;
    if (isBack || isShown) return this.#wake(now);
    if (this.#state.at === "waiting") this.#state = { at: "waiting", until: this.#planned(this.#state.until) };
    return [];
  }

  get #presence(): object {
    return { status: this.#present ? "online" : "idle", since: null, activities: [], afk: !this.#present };
  }

  #read(payload: Payload, now: number): Deed[] {
    switch (payload.op) {
      case Op.hello: {
        const every = (payload.d as { heartbeat_interval: number }).heartbeat_interval;
        // Not all clients of a restarted server beat at once.
        this.#beat = { at: now + every * this.#random(), every, answerBy: never };
        return [this.#greet()];
      }
      case Op.dispatch: {
        const { t, s, d } = payload;
        if (typeof t !== "string") return [];
        if (t === "READY") this.#session = { id: (d as { session_id: string }).session_id, s: s ?? 0 };
        else if (this.#session && typeof s === "number") this.#session.s = s;
        if (t === "READY" || t === "RESUMED") this.#state = { at: "open", since: now };
        return [{ do: "dispatch", t, d }];
      }
      case Op.heartbeat:
        return this.#sendBeat(now, answerTime);
      case Op.heartbeatTaken:
        this.#beat.answerBy = never;
        return [];
      case Op.reconnect:
        return this.#lose(comingBack, now);
      case Op.invalidSession:
        if (payload.d === true) return this.#lose(comingBack, now);
        this.#session = undefined;
        this.#state = { at: "opening", by: now + openingTime };
        return [this.#greet()];
      default:
        return [{ do: "pass", payload }];
    }
  }

  /** Takes the session up again, or begins one. The token stands in the cookie that came with the upgrade. */
  #greet(): Deed {
    const session = this.#session;
    if (session) {
      const d = { token: null, session_id: session.id, seq: session.s };
      return { do: "send", payload: { op: Op.resume, d } };
    }
    const properties = { os: "web", browser: "Flux", device: "" };
    const d = { token: null, properties, large_threshold: 250, lazy_members: true, presence: this.#presence };
    return { do: "send", payload: { op: Op.identify, d } };
  }

  #tick(now: number): Deed[] {
    const state = this.#state;
    if (state.at === "rest") return [];
    if (state.at === "waiting") return now >= state.until ? this.#dial(now) : [];
    if (state.at === "open" && now - this.due > sleepLength) return this.#wake(now);
    if (now >= this.#beat.answerBy || (state.at === "opening" && now >= state.by)) return this.#lose(0, now);
    return now >= this.#beat.at ? this.#sendBeat(now, answerTime) : [];
  }

  /** One that was not answered before a sleep may be answered yet: it gets as long as this one. */
  #sendBeat(now: number, patience: number): Deed[] {
    const outstanding = this.#beat.answerBy > now ? this.#beat.answerBy : never;
    this.#beat.answerBy = Math.min(outstanding, now + patience);
    this.#beat.at = now + this.#beat.every;
    return [{ do: "send", payload: { op: Op.heartbeat, d: this.#session?.s ?? null } }];
  }

  #wake(now: number): Deed[] {
    if (this.#state.at === "waiting") return this.#dial(now);
    return this.#state.at === "open" ? this.#sendBeat(now, wakingTime) : [];
  }

  #dial(now: number): Deed[] {
    this.#socket += 1;
    this.#state = { at: "opening", by: now + openingTime };
    this.#beat = { at: never, every: 0, answerBy: never };
    const renew = this.#renews;
    this.#renews = false;
    return [{ do: "dial", socket: this.#socket, renew }];
  }

  /** Every connection that ends while it is wanted ends here. */
  #lose(code: number, now: number): Deed[] {
    const state = this.#state;
    if (state.at === "rest" || state.at === "waiting") return [];
    if (state.at === "open" && now - state.since >= steadyTime) this.#failures = 0;
    if (sessionGone.has(code)) this.#session = undefined;
    if (code === badToken) this.#renews = true;
    const longest = Math.min(longestPause, firstPause * 2 ** this.#failures);
    this.#failures += 1;
    const until = final.has(code) ? never : now + longest * (0.5 + this.#random() / 2);
    return this.#leave({ at: "waiting", until: this.#planned(until) }, comingBack);
  }

  /** While nobody looks and there is no line, nothing is planned. */
  #planned(until: number): number {
    return this.#online || this.#visible ? until : never;
  }

  #leave(state: State, code: number): Deed[] {
    const hadSocket = this.#state.at === "opening" || this.#state.at === "open";
    this.#state = state;
    if (!hadSocket) return [];
    this.#socket += 1;
    return [{ do: "close", code }];
  }
}
