import { type Payload, payloadsOf } from "../../core/gateway/payloads";
import type { Id } from "../../core/model/types";
import { Peer, type PeerWorld, type Wishes } from "./peer";

const Op = {
  identify: 0,
  offer: 1,
  ready: 2,
  heartbeat: 3,
  answer: 4,
  hello: 8,
  gone: 13,
  heights: 100,
  quality: 101,
  limit: 102,
} as const;
const answerTime = 15_000;

export interface Quality {
  readonly user_id: Id;
  readonly quality: "good" | "poor" | "bad";
  readonly reason: "loss" | "delay" | "bandwidth" | null;
}

interface LinkWorld extends Pick<PeerWorld, "received" | "connected"> {
  wishes(): Wishes;
  rated(quality: Quality): void;
  limited(): void;
  /** Called once at most. Media may go on flowing until `close`. */
  lost(code: number): void;
}

/** One connection to the voice gateway, with its media. A lost link is replaced, never mended. */
export class VoiceLink {
  // Every node relays, and the page's own origin is the one that is known to be reachable.
  readonly #socket = new WebSocket(`${location.origin.replace(/^http/, "ws")}/voice/?v=8`);
  readonly #world: LinkWorld;
  #peer: Peer | undefined;
  #answer: ((sdp: string) => void) | undefined;
  #late: ReturnType<typeof setTimeout> | undefined;
  #beat: ReturnType<typeof setInterval> | undefined;
  #seq = -1;
  #isHeard = true;
  #isOver = false;

  constructor(identity: { server_id: Id; user_id: Id; session_id: string; token: string }, world: LinkWorld) {
    this.#world = world;
    this.#socket.onopen = () => (this.#isOver ? this.#socket.close() : this.#post(Op.identify, identity));
    this.#socket.onclose = ({ code }) => this.#lose(code);
    this.#socket.onmessage = ({ data }) => {
      if (!this.#isOver) for (const payload of payloadsOf(String(data))) this.#read(payload);
    };
  }

  /** The wishes have changed. */
  update(): void {
    void this.#peer?.want(this.#world.wishes());
  }

  close(): void {
    this.#hangUp();
    this.#peer?.close();
  }

  #read({ op, d, seq }: Payload & { seq?: number }): void {
    this.#seq = seq ?? this.#seq;
    this.#isHeard = true;
    if (op === Op.hello)
      this.#beat = setInterval(() => this.#sendBeat(), (d as { heartbeat_interval: number }).heartbeat_interval);
    else if (op === Op.ready) this.#start(d as { bitrate: number });
    else if (op === Op.answer) {
      clearTimeout(this.#late);
      this.#answer?.((d as { sdp: string }).sdp);
    } else if (op === Op.quality) this.#world.rated(d as Quality);
    else if (op === Op.gone) this.#world.rated({ ...(d as { user_id: Id }), quality: "good", reason: null });
    else if (op === Op.limit) this.#world.limited();
  }

  #start({ ice_servers = [], bitrate }: { ice_servers?: RTCIceServer[]; bitrate: number }): void {
    this.#peer?.close();
    this.#peer = new Peer(ice_servers, bitrate, {
      offer: (sdp, tracks) =>
        new Promise((answer) => {
          this.#answer = answer;
          this.#late = setTimeout(() => this.#lose(0), answerTime);
          this.#post(Op.offer, { protocol: "webrtc", sdp, tracks });
        }),
      show: (heights) => this.#post(Op.heights, { heights }),
      received: (tracks) => this.#isOver || this.#world.received(tracks),
      connected: () => this.#isOver || this.#world.connected(),
      failed: () => this.#lose(0),
    });
    this.update();
  }

  #sendBeat(): void {
    if (this.#isHeard) this.#post(Op.heartbeat, { t: Date.now(), seq_ack: this.#seq });
    else this.#lose(0);
    this.#isHeard = false;
  }

  #post(op: number, d: object): void {
    if (this.#socket.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify({ op, d }));
  }

  #lose(code: number): void {
    if (this.#isOver) return;
    this.#hangUp();
    this.#world.lost(code);
  }

  #hangUp(): void {
    this.#isOver = true;
    clearInterval(this.#beat);
    clearTimeout(this.#late);
    this.#socket.close();
  }
}
