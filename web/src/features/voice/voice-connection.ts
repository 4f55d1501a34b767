import { type Payload, parsePayloads } from "../../core/gateway/payloads";
import type { Id } from "../../core/model/types";
import { hasOnlyLoopback } from "./codecs";
import { type DesiredMedia, Peer, type PeerDeps } from "./peer";
import type { Source } from "./tracks";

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
  codec: 103,
} as const;
const answerTimeoutMs = 15_000;
/** The server cannot use what this browser sent, so a retry would fail the same way. */
const refusedCloseCode = 4002;

export interface Quality {
  readonly user_id: Id;
  readonly quality: "good" | "poor" | "bad";
  readonly reason: "loss" | "delay" | "bandwidth" | null;
  /** An older node does not say. */
  readonly connection?: "connecting" | "connected" | "lost";
}

interface VoiceConnectionDeps extends Pick<PeerDeps, "received" | "connected"> {
  desiredMedia(): DesiredMedia;
  onQuality(quality: Quality): void;
  onLimit(limit: { code: string; user_id?: Id }): void;
  /** Instead of `onLost`. */
  onRefused(reason: string): void;
  /** Called once at most. Media may go on flowing until `close`. */
  onLost(code: number): void;
}

/** One connection to the voice gateway, with its media. A lost one is replaced, never resumed. */
export class VoiceConnection {
  /** The server has named no address but the loopback. */
  isOnLoopback = false;
  // Every node relays, and the page's own origin is the one that is known to be reachable.
  readonly #socket = new WebSocket(`${location.origin.replace(/^http/, "ws")}/voice/?v=8`);
  readonly #deps: VoiceConnectionDeps;
  #peer: Peer | undefined;
  #answer: ((sdp: string) => void) | undefined;
  #answerTimer: ReturnType<typeof setTimeout> | undefined;
  #heartbeatTimer: ReturnType<typeof setInterval> | undefined;
  #seq = -1;
  #isAlive = true;
  #isClosed = false;

  constructor(identity: { server_id: Id; user_id: Id; session_id: string; token: string }, deps: VoiceConnectionDeps) {
    this.#deps = deps;
    this.#socket.onopen = () => (this.#isClosed ? this.#socket.close() : this.#post(Op.identify, identity));
    this.#socket.onclose = ({ code, reason }) => this.#fail(code, reason);
    this.#socket.onmessage = ({ data }) => {
      if (!this.#isClosed) for (const payload of parsePayloads(String(data))) this.#onPayload(payload);
    };
  }

  /** The wishes have changed. */
  update(): void {
    void this.#peer?.update(this.#deps.desiredMedia());
  }

  close(): void {
    this.#hangUp();
    this.#peer?.close();
  }

  #onPayload({ op, d, seq }: Payload & { seq?: number }): void {
    this.#seq = seq ?? this.#seq;
    this.#isAlive = true;
    if (op === Op.hello)
      this.#heartbeatTimer = setInterval(
        () => this.#sendHeartbeat(),
        (d as { heartbeat_interval: number }).heartbeat_interval,
      );
    else if (op === Op.ready) this.#start(d as { bitrate: number });
    else if (op === Op.answer) {
      clearTimeout(this.#answerTimer);
      const { sdp } = d as { sdp: string };
      this.isOnLoopback = hasOnlyLoopback(sdp);
      this.#answer?.(sdp);
    } else if (op === Op.quality) this.#deps.onQuality(d as Quality);
    else if (op === Op.gone) this.#deps.onQuality({ ...(d as { user_id: Id }), quality: "good", reason: null });
    else if (op === Op.limit) this.#deps.onLimit(d as { code: string });
    else if (op === Op.codec) {
      this.#peer?.fallBackToVP8((d as { source: Source }).source);
      this.update();
    }
  }

  #start({ ice_servers = [], bitrate }: { ice_servers?: RTCIceServer[]; bitrate: number }): void {
    this.#peer?.close();
    this.#peer = new Peer(ice_servers, bitrate, {
      offer: (sdp, tracks) =>
        new Promise((answer) => {
          this.#answer = answer;
          this.#answerTimer = setTimeout(() => this.#fail(0), answerTimeoutMs);
          this.#post(Op.offer, { protocol: "webrtc", sdp, tracks });
        }),
      show: (heights) => this.#post(Op.heights, { heights }),
      received: (tracks) => this.#isClosed || this.#deps.received(tracks),
      connected: () => this.#isClosed || this.#deps.connected(),
      failed: () => this.#fail(0),
    });
    this.update();
  }

  #sendHeartbeat(): void {
    if (this.#isAlive) this.#post(Op.heartbeat, { t: Date.now(), seq_ack: this.#seq });
    else this.#fail(0);
    this.#isAlive = false;
  }

  #post(op: number, d: object): void {
    if (this.#socket.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify({ op, d }));
  }

  #fail(code: number, reason = ""): void {
    if (this.#isClosed) return;
    this.#hangUp();
    if (code === refusedCloseCode) this.#deps.onRefused(reason);
    else this.#deps.onLost(code);
  }

  #hangUp(): void {
    this.#isClosed = true;
    clearInterval(this.#heartbeatTimer);
    clearTimeout(this.#answerTimer);
    this.#socket.close();
  }
}
