import type { Id } from "../../core/model/types";

/** A voice channel, or with no guild a call. */
export interface VoiceChannel {
  readonly guild: Id | null;
  readonly channel: Id;
}

export type Input =
  | { type: "joined"; place: VoiceChannel }
  | { type: "left" }
  /** The main gateway is back. `isNew`: with another session. */
  | { type: "gateway"; isNew: boolean }
  /** The person's own voice state. `isOurs`: it belongs to this page's session. */
  | { type: "state"; guild: Id | null; channel: Id | null; isOurs: boolean }
  | { type: "server"; place: VoiceChannel; token: string }
  | { type: "refused"; channel: Id }
  | { type: "connected" }
  /** `code`: the voice socket's close code, or 0. */
  | { type: "lost"; code: number }
  | { type: "timeout" };

export type EndReason = "left" | "removed" | "elsewhere" | "refused" | "unreachable";

export type Action =
  /** Sends the wanted voice state. `reconnect` also asks for a server. */
  | { type: "request"; place: VoiceChannel; reconnect: boolean }
  | { type: "leave"; guild: Id | null }
  | { type: "connect"; place: VoiceChannel; token: string }
  | { type: "end"; why: EndReason };

export interface VoiceSession extends VoiceChannel {
  readonly status: "connecting" | "connected" | "reconnecting";
}

const noDeadline = Number.POSITIVE_INFINITY;
/** The main gateway will say what follows. Asking for the old channel at once could undo a moderator's move. */
const disconnectedCloseCode = 4014;
const disconnectGraceMs = 3000;
/** The backoff is short while a channel finds its next owner, then long enough for the gateway's rate limit. */
const backoffMs = [400, 400, 600, 1000, 2000];
const maxBackoffMs = 4000;
const connectTimeoutMs = 12_000;
/** Nobody expects their microphone to come back by itself after longer. */
const reconnectTimeoutMs = 60_000;

/** Decides when this page joins, connects, retries and gives up. It has no I/O and no clock. */
export class Membership {
  session: VoiceSession | undefined;
  /** The time of the next `timeout` input. */
  deadline = noDeadline;
  /** Whether the server has confirmed this session's voice state. */
  #isConfirmed = false;
  /** The channel to return to if a switch is rejected. */
  #previous: VoiceChannel | undefined;
  /** A place that was left, until the server confirms it. */
  #leaving: VoiceChannel | undefined;
  #connectingToken: string | undefined;
  #tries = 0;
  #giveUpAt = noDeadline;

  handle(input: Input, now: number): Action[] {
    const { session } = this;
    if (input.type === "joined") {
      if (session?.channel === input.place.channel) return [];
      if (this.#isConfirmed) this.#previous = session;
      return this.#join(input.place, now);
    }
    if (!session) {
      if (input.type === "state" && !(input.channel && input.isOurs)) this.#leaving = undefined;
      return input.type === "gateway" && !input.isNew && this.#leaving
        ? [{ type: "leave", guild: this.#leaving.guild }]
        : [];
    }
    switch (input.type) {
      case "left":
        return this.#leave(session, "left");
      case "gateway":
        if (input.isNew) this.#isConfirmed = false;
        if (!input.isNew && (session.status === "connected" || this.#connectingToken))
          return [{ type: "request", place: session, reconnect: false }];
        this.#tries = 0;
        return this.#request(session, now);
      case "state":
        if (!this.#isConfirmed) {
          this.#isConfirmed = input.isOurs && input.channel === session.channel;
          return [];
        }
        if (!input.isOurs) return input.channel ? this.#end("elsewhere") : [];
        if (input.guild !== session.guild || input.channel === session.channel) return [];
        if (!input.channel) return this.#end("removed");
        this.session = { guild: session.guild, channel: input.channel, status: "connecting" };
        this.deadline = now + 1000;
        return [];
      case "server": {
        const { place, token } = input;
        const isSame = place.channel === session.channel;
        if (isSame ? token === this.#connectingToken : !this.#isConfirmed || place.guild !== session.guild) return [];
        this.#interrupt({ ...session, ...place }, now);
        this.#connectingToken = token;
        this.#previous = undefined;
        this.deadline = now + connectTimeoutMs;
        return [{ type: "connect", place, token }];
      }
      case "refused": {
        if (input.channel !== session.channel) return [];
        const previous = this.#previous;
        this.#previous = undefined;
        if (previous) return this.#join(previous, now);
        return this.#isConfirmed ? this.#leave(session, "refused") : this.#end("refused");
      }
      case "connected":
        this.session = { ...session, status: "connected" };
        this.#isConfirmed = true;
        this.#connectingToken = undefined;
        this.#tries = 0;
        this.deadline = this.#giveUpAt = noDeadline;
        return [];
      case "lost":
        this.#interrupt(session, now);
        this.#connectingToken = undefined;
        if (input.code !== disconnectedCloseCode && session.status === "connected") return this.#request(session, now);
        this.deadline = now + (input.code === disconnectedCloseCode ? disconnectGraceMs : this.#backoff());
        return [];
      case "timeout":
        return this.#request(session, now);
    }
  }

  #join({ guild, channel }: VoiceChannel, now: number): Action[] {
    this.session = { guild, channel, status: "connecting" };
    this.#isConfirmed = false;
    this.#leaving = undefined;
    this.#tries = 0;
    this.#giveUpAt = now + reconnectTimeoutMs / 2;
    return this.#request(this.session, now);
  }

  #interrupt(session: VoiceSession, now: number): void {
    this.session = session.status === "connected" ? { ...session, status: "reconnecting" } : session;
    this.#giveUpAt = Math.min(this.#giveUpAt, now + reconnectTimeoutMs);
  }

  #request(place: VoiceChannel, now: number): Action[] {
    if (now >= this.#giveUpAt) return this.#leave(place, "unreachable");
    this.#connectingToken = undefined;
    this.deadline = now + this.#backoff();
    this.#tries += 1;
    return [{ type: "request", place, reconnect: true }];
  }

  #backoff(): number {
    return backoffMs[this.#tries] ?? maxBackoffMs;
  }

  #leave(place: VoiceChannel, why: EndReason): Action[] {
    this.#leaving = place;
    return [{ type: "leave", guild: place.guild }, ...this.#end(why)];
  }

  #end(why: EndReason): Action[] {
    this.session = this.#previous = undefined;
    this.deadline = noDeadline;
    return [{ type: "end", why }];
  }
}
