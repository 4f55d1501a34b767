import type { Id, Message } from "../model/types";
import type { Value } from "../reactive";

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
}

export interface Histories {
  /** The channel's timeline; undefined until `open` was called. */
  get(channel: Id): Timeline | undefined;
  timeline(channel: Id): Value<Timeline | undefined>;
  /** Loads the newest page, or the page around a message or a moment (any snowflake). */
  open(channel: Id, around?: Id): Promise<void>;
  older(channel: Id): Promise<void>;
  newer(channel: Id): Promise<void>;
  /** Goes to the newest messages, dropping the piece in between. */
  latest(channel: Id): Promise<void>;
  retry(channel: Id): Promise<void>;
  /** Shows a change to a message before the server confirms it. */
  amend(message: Message, change: Partial<Message>): void;
  /** The person has seen all up to this message: tells the server, at most once a second. */
  seen(channel: Id, message: Id): void;
  /** All of these channels are read, up to their last messages. */
  seenAll(channels: readonly Id[]): void;
  /**
   * Whether the list stands at its end and goes along with what comes. While it does not, a channel in which much is written grows only so
   * far, and `hasNewer` tells that the rest is to be loaded: what one reads is not pushed out.
   */
  follow(channel: Id, following: boolean): void;
  /** The channel is not on the screen any more; its messages may be dropped after a while. */
  leave(channel: Id): void;
}
