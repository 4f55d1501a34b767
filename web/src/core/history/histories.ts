import type { Id, Message } from "../model/types";
import type { Value } from "../reactive";
import type { Fields, Patch } from "../store/overlay";
import type { CachedHistory } from "./history-storage";

/**
 * One gapless piece of a channel's messages, oldest first. `hasOlder` and `hasNewer` say whether the server has more at either end; a new
 * message joins only a piece that reaches the newest.
 */
export interface Timeline {
  readonly messages: readonly Message[];
  readonly hasOlder: boolean;
  readonly hasNewer: boolean;
  readonly loading: "older" | "newer" | "around" | null;
  /** The error from loading the last page; `retry` asks again. */
  readonly error: Error | null;
  /** The message that was read last when the channel was opened: the line "New" stands behind it, and stays there during the visit. */
  readonly readUpTo: Id | null;
  /** Grows when messages may have come that were written while the channel was not watched. Nobody saw them arrive. */
  readonly catchUps: number;
  /** The server has refused the history. While an undo runs, that may differ from the permissions in the store. */
  readonly isRefused: boolean;
}

export interface Histories {
  /** The channel's timeline; undefined until `open` was called. */
  get(channel: Id): Timeline | undefined;
  timeline(channel: Id): Value<Timeline | undefined>;
  /** Loads the newest page, or the page around a message or a moment (any snowflake). */
  open(channel: Id, around?: Id): Promise<void>;
  /** The end of the channel as this browser last saw it. It makes no request. */
  cached(channel: Id): Promise<CachedHistory | undefined>;
  loadOlder(channel: Id): Promise<void>;
  loadNewer(channel: Id): Promise<void>;
  /** Loads the newest page in place of the loaded messages. */
  loadLatest(channel: Id): Promise<void>;
  retry(channel: Id): Promise<void>;
  /** Describes a change of a message for `change` (core/actions.ts). */
  patch(message: Message, fields: Fields<Message>): Patch<Message>;
  /** Removes a message that only this person sees. */
  dismiss(message: Message): void;
  /** Drops the channel's ack that still waits, because it would undo Mark Unread. Ends when none of its acks is under way. */
  cancelAck(channel: Id): Promise<unknown>;
  /** Marks the channel as read up to this message. The server gets at most one ack a second. */
  markRead(channel: Id, message: Id): void;
  markAllRead(channels: readonly Id[]): void;
  /** The id whose ack marks the whole channel as read, or null if it has no messages. */
  endOf(channel: Id): Id | null;
  /** Sets whether the list is pinned to its end. If not, a busy channel stops growing and sets `hasNewer`, so visible messages stay. */
  follow(channel: Id, following: boolean): void;
  /** The channel is not on the screen any more; its messages may be dropped after a while. */
  leave(channel: Id): void;
}
