import type { Logged } from "./block";

/** A place in a channel's log. Numbers are given again under a later epoch when what had them did not survive. */
export interface Place {
  readonly epoch: number;
  readonly seq: number;
}

/** The answer of a channel's log to "what came after this place?" (docs/api/protocol.md, "Dense sequence numbers"). */
export interface LogAnswer extends Place {
  readonly events: readonly Logged[];
  readonly last_seq: number;
  /** The log begins later than asked. */
  readonly truncated: boolean;
  /** The page ends before `last_seq`, because of its count or its size. Older nodes do not say. */
  readonly has_more?: boolean;
  /** Of what the client saw, only what stands up to this number is true. */
  readonly rolled_back_to?: number;
}

/** The most events of one answer. */
export const logPage = 500;

/** How an event stands to the last place that is known. */
export function follows(known: Place, next: Place): "next" | "known" | "gap" {
  if (next.epoch < known.epoch) return "known";
  if (next.seq === known.seq + 1) return "next";
  return next.epoch === known.epoch && next.seq <= known.seq ? "known" : "gap";
}

/** Whether an answer tells all that has changed since that place; otherwise the messages have to be loaded anew. */
export function isWhole(answer: Omit<LogAnswer, "events" | keyof Place>, since: Place): boolean {
  if (answer.has_more) return false;
  return !answer.truncated && answer.rolled_back_to === undefined && answer.last_seq - since.seq <= logPage;
}

const logged = /^MESSAGE_(CREATE|UPDATE|DELETE|DELETE_BULK|REACTION_\w+)$/;

/** The event, if it is one of a channel's log. Events of ephemeral messages have no number. */
export function loggedEvent(t: string, d: unknown): Logged | undefined {
  return logged.test(t) && (d as Partial<Place>).seq ? { t, d: d as Logged["d"] } : undefined;
}
