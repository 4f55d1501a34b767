// The page never undoes a moderator's action. A reload rejoins the call if it takes less than a minute. When a call is
// answered from a notification, the page asks the service worker which call to join, so that no link can open the
// microphone.

import type { Id } from "../../core/model/types";

/** A voice channel, or with no guild a call. */
export interface VoiceChannel {
  readonly guild: Id | null;
  readonly channel: Id;
}

/**
 * Where the server has the person: in a channel through this page, "elsewhere" through another tab or device, or "nowhere". It is
 * "unavailable" while their guild is.
 */
export type Seat = { readonly channel: Id } | "elsewhere" | "nowhere" | "unavailable";

export type Input =
  | { type: "joined"; place: VoiceChannel }
  | { type: "left" }
  /** The person has lost the channel or its guild, and with it the event about their voice state. */
  | { type: "removed" }
  /** The person has muted, or changed another flag of their voice state. */
  | { type: "flags" }
  /** The main gateway is back. `isNew`: with another session. */
  | { type: "gateway"; isNew: boolean }
  /** The main gateway has answered a `probe`. */
  | { type: "alive"; seat: Seat }
  /** The person's own voice state. `isOurs`: it belongs to this page's session. `silentMs`: since the voice socket last answered. */
  | { type: "state"; guild: Id | null; channel: Id | null; isOurs: boolean; silentMs?: number }
  | { type: "server"; place: VoiceChannel; token: string }
  | { type: "refused"; channel: Id }
  | { type: "connected" }
  /** The voice connection is replacing its media by itself. */
  | { type: "interrupted" }
  /** `code`: the voice socket's close code, or 0. */
  | { type: "lost"; code: number }
  | { type: "timeout" };

/** "unreachable": the call never connected. "lost": it did, and could not be restored. */
export type EndReason = "left" | "removed" | "elsewhere" | "refused" | "unreachable" | "lost";

export type Action =
  /** Tests the main gateway. A page that has missed events must not ask for a seat that a moderator or another device has taken. */
  | { type: "probe" }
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
const disconnectedCloseCodes = [4006, 4014];
const disconnectGraceMs = 3000;
/** The backoff is short while a channel finds its next owner, then long enough for the gateway's rate limit. */
const backoffMs = [400, 400, 600, 1000, 2000];
const maxBackoffMs = 4000;
const connectTimeoutMs = 12_000;
/** Nobody expects their microphone to come back by itself after longer. */
export const reconnectTimeoutMs = 60_000;
/** After an outage or a sleep of this length, the server may have ended the voice state by itself. */
const longOutageMs = 10_000;

/** Decides when this page joins, connects, retries and gives up. It has no I/O and no clock. */
export class Membership {
  session: VoiceSession | undefined;
  /** The time of the next `timeout` input. */
  deadline = noDeadline;
  /** Whether the server has confirmed this session's voice state. */
  #isConfirmed = false;
  /** Whether it has done so for any session since the person joined. */
  #wasConfirmed = false;
  /** The session is new and has not asked for the seat. Any voice state from it would join anew. */
  #isNewSession = false;
  /** A request waits for `alive`. */
  #isProbing = false;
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
      // A delayed request has arrived after the call's end.
      if (input.type === "state" && input.channel && input.isOurs) return [{ type: "leave", guild: input.guild }];
      if (input.type === "state") this.#leaving = undefined;
      return input.type === "gateway" && !input.isNew && this.#leaving
        ? [{ type: "leave", guild: this.#leaving.guild }]
        : [];
    }
    switch (input.type) {
      case "left":
      case "removed":
        return this.#leave(session, input.type);
      case "flags":
        return this.#isNewSession ? [] : [{ type: "request", place: session, reconnect: false }];
      case "gateway":
        if (input.isNew) this.#isConfirmed = false;
        this.#isNewSession ||= input.isNew;
        if (!this.#isNewSession && (session.status === "connected" || this.#connectingToken))
          return [{ type: "request", place: session, reconnect: false }];
        this.#tries = 0;
        return this.#request(session, now);
      case "alive":
        return this.#isProbing ? this.#onAlive(session, this.#wasConfirmed ? input.seat : session) : [];
      case "state":
        if (!this.#isConfirmed) {
          this.#isConfirmed = input.isOurs && input.channel === session.channel;
          this.#wasConfirmed ||= this.#isConfirmed;
          return [];
        }
        if (!input.isOurs) return input.channel ? this.#end("elsewhere") : [];
        if (input.guild !== session.guild || input.channel === session.channel) return [];
        if (!input.channel) return this.#end((input.silentMs ?? 0) >= longOutageMs ? "lost" : "removed");
        this.#isProbing = false;
        this.session = { guild: session.guild, channel: input.channel, status: "connecting" };
        this.deadline = now + 1000;
        return [];
      case "server": {
        const { place, token } = input;
        const isSame = place.channel === session.channel;
        if (isSame ? token === this.#connectingToken : !this.#isConfirmed || place.guild !== session.guild) return [];
        this.#interrupt({ ...session, ...place }, now);
        this.#connectingToken = token;
        this.#isProbing = false;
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
        // These are the media of a former session.
        if (this.#isNewSession) return [];
        this.#isConfirmed = this.#wasConfirmed = true;
        this.#isProbing = false;
        this.#connectingToken = undefined;
        this.#tries = 0;
        this.deadline = this.#giveUpAt = noDeadline;
        return [];
      case "interrupted":
        this.#interrupt(session, now);
        this.deadline = Math.min(this.deadline, now + connectTimeoutMs);
        return [];
      case "lost": {
        const isDisconnected = disconnectedCloseCodes.includes(input.code);
        this.#interrupt(session, now);
        this.#connectingToken = undefined;
        if (!isDisconnected && session.status === "connected") return this.#request(session, now);
        this.deadline = now + (isDisconnected ? disconnectGraceMs : this.#backoff());
        return [];
      }
      case "timeout":
        return this.#request(session, now);
    }
  }

  #join({ guild, channel }: VoiceChannel, now: number): Action[] {
    this.session = { guild, channel, status: "connecting" };
    this.#isConfirmed = this.#wasConfirmed = this.#isNewSession = this.#isProbing = false;
    this.#leaving = this.#connectingToken = undefined;
    this.#tries = 1;
    this.deadline = now + this.#backoff();
    this.#giveUpAt = now + reconnectTimeoutMs / 2;
    return [{ type: "request", place: this.session, reconnect: true }];
  }

  #onAlive(session: VoiceSession, seat: Seat): Action[] {
    this.#isProbing = false;
    if (seat === "unavailable") return [];
    if (seat === "elsewhere") return this.#end("elsewhere");
    if (seat === "nowhere") return this.#end("lost");
    this.#isNewSession = false;
    this.session = seat.channel === session.channel ? session : { ...session, ...seat, status: "connecting" };
    return [{ type: "request", place: this.session, reconnect: true }];
  }

  #interrupt(session: VoiceSession, now: number): void {
    this.session = session.status === "connected" ? { ...session, status: "reconnecting" } : session;
    this.#giveUpAt = Math.min(this.#giveUpAt, now + reconnectTimeoutMs);
  }

  #request(session: VoiceSession, now: number): Action[] {
    if (now >= this.#giveUpAt) return this.#leave(session, session.status === "connecting" ? "unreachable" : "lost");
    this.#connectingToken = undefined;
    this.deadline = now + this.#backoff();
    this.#tries += 1;
    this.#isProbing = true;
    return [{ type: "probe" }];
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
