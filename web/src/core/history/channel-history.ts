import type { Id, Message } from "../model/types";
import { Cell } from "../reactive";
import { type Block, changed, isReaction, type Logged, messageOf, replaced, without } from "./block";
import type { Timeline } from "./histories";
import type { KeptHistory } from "./history-storage";
import { follows, type LogAnswer, type Place } from "./log";

/** `isLog`: the log told it afterwards, which leaves out numbers that were never committed. */
type Step = { event: Logged; isLog: boolean } | { place: Place } | { retracted: Id };

/** The data to fetch now that no request is in flight any more. */
export interface Doubts {
  /** Messages of which it is not known whether a reaction is counted. */
  readonly unsure: readonly Id[];
  /** There were events before one that came. */
  readonly gap: boolean;
}

/**
 * The messages of one channel, and what has to be thought of while the server is asked about them.
 *
 * An answer may tell what an event tells too, or what an event has already outdated. So events wait while a request is under way,
 * and are applied to what it brought. Most can be applied twice; a reaction of somebody else cannot. Where one falls on a message
 * that has just been loaded, nobody knows whether it is counted there: that message has to be loaded again.
 */
export class ChannelHistory {
  readonly shown = new Cell<Omit<Timeline, "readUpTo"> | undefined>(undefined);
  readUpTo: Id | null = null;
  following = true;
  /** These are the messages of an earlier visit: who comes wants the newest, not what they read last week. */
  isKept = false;
  /** The log was asked for missing events and did not answer. */
  isBehind = false;
  /** Repeats the request that failed. */
  again: (() => Promise<void>) | undefined;
  /** Grows when the messages are replaced as a whole: what was asked for before does not fit any more. */
  generation = 0;
  #place: Place;
  #block: Block | undefined;
  #requests = 0;
  #waiting: Step[] = [];
  readonly #loaded = new Set<Id>();

  constructor(place: Place) {
    this.#place = place;
  }

  /** Up to where the channel's log is contained in `block`. */
  get place(): Place {
    return this.#place;
  }

  get block(): Block | undefined {
    return this.#block;
  }

  /** Shows other messages, or the same ones with other news about them. */
  show(change: Partial<Omit<Timeline, "readUpTo">>): void {
    const empty = { messages: [], hasOlder: false, hasNewer: false, loading: null, error: null };
    this.shown.update((former) => ({ ...(former ?? empty), ...this.#block, ...change }));
  }

  setBlock(block: Block): void {
    if (block === this.#block) return;
    this.#block = block;
    this.show({});
  }

  /** Other messages come in the place of all these. Whoever asks for them now is told everything up to `place`. */
  restart(place: Place): void {
    this.generation += 1;
    this.isKept = false;
    this.#place = place;
    this.#waiting = [];
    this.#loaded.clear();
  }

  /** Shows what an earlier visit has left. */
  restore({ messages, hasOlder, place }: KeptHistory): void {
    this.restart(place);
    this.isKept = true;
    this.setBlock({ messages, hasOlder, hasNewer: false });
  }

  /** A request has left; until `end`, events wait. */
  begin(): void {
    this.#requests += 1;
  }

  /** Messages came from the server: what is told of them meanwhile may be in them or not. */
  brought(messages: readonly Message[]): void {
    for (const { id } of messages) this.#loaded.add(id);
  }

  /** The log has told what came between `place` and the events that wait. */
  caughtUp(answer: LogAnswer): void {
    this.isKept = false;
    const told = answer.events.map((event) => ({ event, isLog: true }));
    this.#waiting = [...told, { place: { epoch: answer.epoch, seq: answer.last_seq } }, ...this.#waiting];
  }

  end(me: Id): Doubts {
    this.#requests -= 1;
    if (this.#requests > 0) return { unsure: [], gap: false };
    const waiting = this.#waiting;
    this.#waiting = [];
    const unsure = new Set<Id>();
    let gap = false;
    for (const step of waiting) {
      // The log will tell the events behind a gap. A new owner's may seem to follow a number that it has given again.
      if (gap && "event" in step && !step.isLog) continue;
      if ("event" in step && isReaction(step.event)) {
        const id = messageOf(step.event);
        if (this.#loaded.has(id)) unsure.add(id);
      }
      gap = this.#apply(step, me) || gap;
    }
    this.#loaded.clear();
    return { unsure: [...unsure], gap };
  }

  /** Takes in an event. Returns true when there must have been others before it, which have to be asked for. */
  take(event: Logged, me: Id): boolean {
    return this.#take({ event, isLog: false }, me);
  }

  /** Removes a message that was shown and never stored. Returns true when the log has to say where the channel stands. */
  retract(id: Id, me: Id): boolean {
    return this.#take({ retracted: id }, me);
  }

  #take(step: Step, me: Id): boolean {
    if (this.#requests === 0) return this.#apply(step, me);
    this.#waiting.push(step);
    return false;
  }

  /** Puts in a message as the server has it now; undefined when it is gone. */
  renew(id: Id, message: Message | undefined): void {
    if (!this.#block) return;
    this.setBlock(message ? replaced(this.#block, id, () => message) : without(this.#block, [id]));
  }

  #apply(step: Step, me: Id): boolean {
    if ("place" in step) {
      this.#place = step.place;
      return false;
    }
    if ("retracted" in step) {
      const former = this.#block;
      this.renew(step.retracted, undefined);
      return this.#block !== former;
    }
    const { epoch, seq } = step.event.d;
    const order = follows(this.#place, { epoch, seq });
    if (order === "known") return false;
    const isDoubtful = order === "gap" || (this.isBehind && epoch !== this.#place.epoch);
    if (isDoubtful && !step.isLog) return true;
    this.#place = { epoch, seq };
    if (this.#block) this.setBlock(changed(this.#block, step.event, me, this.following));
    return false;
  }
}
