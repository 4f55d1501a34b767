import type { Id } from "../model/types";

/** A time in which every event of a channel arrives. Each has an object of its own, so a different one means that events were missed. */
export interface Subscription {
  /** Whether the store's (epoch, seq) of the channel is exact. Otherwise it is a lower bound. */
  isHeadKnown: boolean;
  /** The channel needs no watching, so its last message is exact too. */
  readonly isImplicit?: boolean;
}

export interface WatchAck {
  nonce?: string;
  /** Only the channels whose position the node knows. */
  channels: { id: Id; last_seq: number; epoch: number }[];
}

/**
 * The session's list of watched channels (docs/api/extensions.md, 10.7), without I/O. One change is in flight at a time. A channel counts as
 * watched from the ack of the list that adds it until a list without it is sent.
 */
export class WatchList {
  /** The last list that was sent, or undefined if it may have been lost. */
  #sent: readonly Id[] | undefined;
  /** The list of an IDENTIFY that has no answer yet. */
  #initial: readonly Id[] | undefined;
  #state: "off" | "idle" | "pending" = "off";
  #nonce = 0;
  readonly #watched = new Map<Id, Subscription>();
  /** For direct messages, which need no watching. */
  #session: Subscription | undefined;

  get channels(): Id[] {
    return [...this.#watched.keys()];
  }

  /** Undefined while the channel's events do not all arrive. */
  subscription(channel: Id, isDirect: boolean): Subscription | undefined {
    return isDirect ? this.#session : this.#watched.get(channel);
  }

  /** IDENTIFY carries this list. It has no effect if the old session is resumed. */
  identify(channels: readonly Id[]): void {
    this.#initial = channels;
  }

  ready(): void {
    this.#session = { isHeadKnown: true, isImplicit: true };
    this.#watched.clear();
    this.#sent = this.#initial ?? [];
    this.#initial = undefined;
    this.#state = "idle";
    for (const id of this.#sent) this.#watched.set(id, { isHeadKnown: true });
  }

  resumed(): void {
    this.#initial = undefined;
    if (this.#state !== "pending") return;
    this.#state = "idle";
    this.#sent = undefined;
  }

  /** Returns the request that makes these the watched channels, if one is needed and may be sent now. */
  change(channels: readonly Id[]): { channels: readonly Id[]; nonce: string } | undefined {
    const sent = this.#sent;
    if (this.#initial || this.#state !== "idle") return undefined;
    if (sent?.length === channels.length && channels.every((id) => sent.includes(id))) return undefined;
    this.#sent = channels;
    this.#state = "pending";
    this.#nonce += 1;
    for (const id of this.channels) if (!channels.includes(id)) this.#watched.delete(id);
    return { channels, nonce: String(this.#nonce) };
  }

  /** Returns the channels that are watched from here on. */
  acknowledge({ nonce, channels }: WatchAck): Id[] {
    if (this.#state !== "pending" || nonce !== String(this.#nonce)) return [];
    this.#state = "idle";
    const added = (this.#sent ?? []).filter((id) => !this.#watched.has(id));
    for (const id of added) this.#watched.set(id, { isHeadKnown: channels.some((known) => known.id === id) });
    return added;
  }
}
