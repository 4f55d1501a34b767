import type { EventPage } from "../api/routes.generated";
import { isOneOf } from "../event-bus";
import type { EventOf, GatewayEvent } from "../event-map";
import type { Id } from "../model/types";

/** A position in a channel's log. A later epoch reuses the numbers of events that were lost. */
export interface LogPosition {
  readonly epoch: number;
  readonly seq: number;
}

export const reactionEvents = [
  "MESSAGE_REACTION_ADD",
  "MESSAGE_REACTION_REMOVE",
  "MESSAGE_REACTION_REMOVE_ALL",
  "MESSAGE_REACTION_REMOVE_EMOJI",
] as const;
export const messageEvents = [
  "MESSAGE_CREATE",
  "MESSAGE_UPDATE",
  "MESSAGE_DELETE",
  "MESSAGE_DELETE_BULK",
  ...reactionEvents,
] as const;
const loggedEvents = [...messageEvents, "CHANNEL_HISTORY_UPDATE"] as const;

export type ReactionEvent = EventOf<(typeof reactionEvents)[number]>;
/** An event of a kind that a channel's log holds. */
export type LoggedEvent = EventOf<(typeof loggedEvents)[number]>;
/** One that has a position there. */
export type LogEvent = LoggedEvent & { readonly d: LogPosition };

/**
 * A page of a channel's log (docs/api/extensions.md, "Dense sequence numbers"). `messages` is the newest page in place of the events,
 * if the request had `or_newest` and was far behind.
 */
export type LogResponse = Omit<EventPage, "events"> & { readonly events: readonly LogEvent[] };

export const logPageSize = 500;

export function isLater(a: LogPosition, b: LogPosition): boolean {
  return a.epoch > b.epoch || (a.epoch === b.epoch && a.seq > b.seq);
}

/** Classifies an event's position relative to the last known one. */
export function comparePositions(known: LogPosition, next: LogPosition): "next" | "known" | "gap" {
  if (next.epoch < known.epoch) return "known";
  if (next.seq === known.seq + 1) return "next";
  return next.epoch === known.epoch && next.seq <= known.seq ? "known" : "gap";
}

/** Whether a response has every change since that position. If not, the messages must be reloaded. */
export function isComplete(response: Omit<LogResponse, "events" | keyof LogPosition>, since: LogPosition): boolean {
  if (response.has_more) return false;
  return !response.truncated && response.rolled_back_to === undefined && response.last_seq - since.seq <= logPageSize;
}

/** Whether an import has added or changed messages. They have no events of their own, so they must be reloaded. */
export const isImport = ({ t }: LogEvent): boolean => t === "CHANNEL_HISTORY_UPDATE";

/** Whether the event belongs to a channel's log. Events of ephemeral messages have no number. */
export function isLogEvent(event: GatewayEvent): event is LogEvent {
  return isOneOf(event, loggedEvents) && Boolean(event.d.seq);
}

export const deletedIds = (d: { id: Id } | { ids: Id[] }): Id[] => ("ids" in d ? d.ids : [d.id]);

declare module "../api/responses" {
  interface Responses {
    "GET /channels/{}/events": LogResponse;
  }
}
