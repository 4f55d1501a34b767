import type { Kind } from "./tracks";

/** A stream's totals: the packets that arrived, and those that were lost or asked for again. */
export interface Counts {
  readonly received: number;
  readonly lost: number;
}

/** After the last loss. */
const holdMs = 20_000;

/** Decides how long a receiver buffers one stream. While packets are lost it waits for their repairs; otherwise the browser decides. */
export class JitterTarget {
  readonly #kind: Kind;
  #counts: Counts | undefined;
  #until = 0;

  constructor(kind: Kind) {
    this.#kind = kind;
  }

  /** The value for `jitterBufferTarget`. */
  update(counts: Counts, roundTripMs: number, now: number): number | null {
    const former = this.#counts ?? { received: 0, lost: 0 };
    const [received, lost] = [counts.received - former.received, counts.lost - former.lost];
    this.#counts = counts;
    if (now < this.#until ? lost > 0 : lost > 1 && lost > received / 100) this.#until = now + holdMs;
    if (now >= this.#until) return null;
    // Room for a frame's copy in the next two packets, and for one retransmission. More would hinder a conversation.
    if (this.#kind === "audio") return Math.min(200, 100 + 50 * Math.round(roundTripMs / 50));
    // A repair takes the time to notice the gap, and a round trip or two, perhaps on the sender's line. A camera's buffer also delays
    // the voice, so there is a cap. The steps keep a swaying round trip from moving the picture.
    return Math.min(500, 100 * Math.round((3 * roundTripMs) / 100 + 1.5));
  }
}
