import type { Id } from "../../core/model/types";

/** A voice channel, or with no guild a call. */
export interface Place {
  readonly guild: Id | null;
  readonly channel: Id;
}

export type Signal =
  | { is: "joined"; place: Place }
  | { is: "left" }
  /** The main gateway is back. `isNew`: with another session. */
  | { is: "gateway"; isNew: boolean }
  /** The person's own voice state. `isOurs`: it belongs to this page's session. */
  | { is: "state"; guild: Id | null; channel: Id | null; isOurs: boolean }
  | { is: "server"; place: Place; token: string }
  | { is: "refused"; channel: Id }
  | { is: "connected" }
  /** `code`: the voice socket's close code, or 0. */
  | { is: "lost"; code: number }
  | { is: "due" };

export type Ending = "left" | "removed" | "elsewhere" | "refused" | "unreachable";

export type Deed =
  /** Sends the wanted voice state. `reconnect` also asks for a server. */
  | { do: "ask"; place: Place; reconnect: boolean }
  | { do: "leave"; guild: Id | null }
  | { do: "dial"; place: Place; token: string }
  | { do: "end"; why: Ending };

export interface Seat extends Place {
  readonly status: "connecting" | "connected" | "reconnecting";
}

const never = Number.POSITIVE_INFINITY;
/** The main gateway will say what follows. Asking for the old channel at once could undo a moderator's move. */
const dismissed = 4014;
const dismissalTime = 3000;
/** Quick while a channel finds its next owner, then slow enough for the gateway's rate limit. */
const pauses = [400, 400, 600, 1000, 2000];
const longestPause = 4000;
const dialTime = 12_000;
/** Nobody expects their microphone to come back by itself after longer. */
const patience = 60_000;

/** Decides when this page joins, dials, tries again and gives up. It has no I/O and no clock. */
export class Membership {
  seat: Seat | undefined;
  /** When `due` is to be signalled. */
  due = never;
  /** Whether the server has given the seat to this session. */
  #isSeated = false;
  /** The place to return to when a change of channel is refused. */
  #former: Place | undefined;
  /** A place that was left, until the server confirms it. */
  #leaving: Place | undefined;
  #dialling: string | undefined;
  #tries = 0;
  #giveUpAt = never;

  take(signal: Signal, now: number): Deed[] {
    const { seat } = this;
    if (signal.is === "joined") {
      if (seat?.channel === signal.place.channel) return [];
      if (this.#isSeated) this.#former = seat;
      return this.#join(signal.place, now);
    }
    if (!seat) {
      if (signal.is === "state" && !(signal.channel && signal.isOurs)) this.#leaving = undefined;
      return signal.is === "gateway" && !signal.isNew && this.#leaving
        ? [{ do: "leave", guild: this.#leaving.guild }]
        : [];
    }
    switch (signal.is) {
      case "left":
        return this.#leave(seat, "left");
      case "gateway":
        if (signal.isNew) this.#isSeated = false;
        if (!signal.isNew && (seat.status === "connected" || this.#dialling))
          return [{ do: "ask", place: seat, reconnect: false }];
        this.#tries = 0;
        return this.#ask(seat, now);
      case "state":
        if (!this.#isSeated) {
          this.#isSeated = signal.isOurs && signal.channel === seat.channel;
          return [];
        }
        if (!signal.isOurs) return signal.channel ? this.#end("elsewhere") : [];
        if (signal.guild !== seat.guild || signal.channel === seat.channel) return [];
        if (!signal.channel) return this.#end("removed");
        this.seat = { guild: seat.guild, channel: signal.channel, status: "connecting" };
        this.due = now + 1000;
        return [];
      case "server": {
        const { place, token } = signal;
        const isSame = place.channel === seat.channel;
        if (isSame ? token === this.#dialling : !this.#isSeated || place.guild !== seat.guild) return [];
        this.#interrupt({ ...seat, ...place }, now);
        this.#dialling = token;
        this.#former = undefined;
        this.due = now + dialTime;
        return [{ do: "dial", place, token }];
      }
      case "refused": {
        if (signal.channel !== seat.channel) return [];
        const former = this.#former;
        this.#former = undefined;
        if (former) return this.#join(former, now);
        return this.#isSeated ? this.#leave(seat, "refused") : this.#end("refused");
      }
      case "connected":
        this.seat = { ...seat, status: "connected" };
        this.#isSeated = true;
        this.#dialling = undefined;
        this.#tries = 0;
        this.due = this.#giveUpAt = never;
        return [];
      case "lost":
        this.#interrupt(seat, now);
        this.#dialling = undefined;
        if (signal.code !== dismissed && seat.status === "connected") return this.#ask(seat, now);
        this.due = now + (signal.code === dismissed ? dismissalTime : this.#pause());
        return [];
      case "due":
        return this.#ask(seat, now);
    }
  }

  #join({ guild, channel }: Place, now: number): Deed[] {
    this.seat = { guild, channel, status: "connecting" };
    this.#isSeated = false;
    this.#leaving = undefined;
    this.#tries = 0;
    this.#giveUpAt = now + patience / 2;
    return this.#ask(this.seat, now);
  }

  #interrupt(seat: Seat, now: number): void {
    this.seat = seat.status === "connected" ? { ...seat, status: "reconnecting" } : seat;
    this.#giveUpAt = Math.min(this.#giveUpAt, now + patience);
  }

  #ask(place: Place, now: number): Deed[] {
    if (now >= this.#giveUpAt) return this.#leave(place, "unreachable");
    this.#dialling = undefined;
    this.due = now + this.#pause();
    this.#tries += 1;
    return [{ do: "ask", place, reconnect: true }];
  }

  #pause(): number {
    return pauses[this.#tries] ?? longestPause;
  }

  #leave(place: Place, why: Ending): Deed[] {
    this.#leaving = place;
    return [{ do: "leave", guild: place.guild }, ...this.#end(why)];
  }

  #end(why: Ending): Deed[] {
    this.seat = this.#former = undefined;
    this.due = never;
    return [{ do: "end", why }];
  }
}
