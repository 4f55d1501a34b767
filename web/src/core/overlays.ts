import type { Id, Message } from "./model/types";
import { Cell } from "./reactive";

/** An element that was pressed, or the point where. */
export type Spot = Element | { x: number; y: number };

/**
 * An overlay that any part of the app can show over the page. A feature says what it wants to see and need not know who shows it:
 * `show({ what: "person", user, guild, at: event.currentTarget })`.
 */
export type Overlay =
  /** The card or the menu of a person, beside what was pressed. */
  | { what: "person" | "person-menu"; user: Id; guild?: Id | undefined; at: Spot }
  /** The menu of a community, a channel or a conversation. */
  | { what: "guild-menu" | "channel-menu" | "conversation-menu"; id: Id; at: Spot; side?: "beside" | "end" }
  /** A link to invite people with. */
  | { what: "invite"; guild: Id; channel?: Id }
  /** Make a channel, or a category. */
  | { what: "new-channel"; guild: Id; parent?: Id; kind?: "category" }
  /** Make a guild, or join one. */
  | { what: "new-guild"; step?: "make" | "join" }
  /** The whole topic of a channel. */
  | { what: "topic"; channel: Id }
  /** Pass a message on. */
  | { what: "forward"; message: Message }
  /** The person's status, which everybody can see. */
  | { what: "status" }
  /** Jump to a channel, a person, a guild. */
  | { what: "jump" }
  /** The keys that do something. */
  | { what: "keys" };

export const overlay = new Cell<Overlay | null>(null);

export function show(wanted: Overlay): void {
  overlay.set(wanted);
}

export function hide(): void {
  overlay.set(null);
}
