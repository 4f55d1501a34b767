import type { Id, Message } from "./model/types";
import { Cell } from "./reactive";

/** The clicked element or point. */
export type OverlayAnchor = Element | { x: number; y: number };

/** An overlay that any feature can open without importing it: `showOverlay({ type: "person", user, guild, at })`. */
export type Overlay =
  /** The card or the menu of a person, beside what was pressed. */
  | { type: "person" | "person-menu"; user: Id; guild?: Id | undefined; at: OverlayAnchor }
  /** The menu of a community, a channel or a conversation. */
  | { type: "guild-menu" | "channel-menu" | "conversation-menu"; id: Id; at: OverlayAnchor; side?: "beside" | "end" }
  /** The menu of a folder of communities, and the folders that a community can move to. */
  | { type: "folder-menu" | "folder-choice"; id: string; at: OverlayAnchor }
  /** A link to invite people with. */
  | { type: "invite"; guild: Id; channel?: Id }
  /** Make a channel, or a category. */
  | { type: "new-channel"; guild: Id; parent?: Id; kind?: "category" }
  /** Make a guild, or join one. */
  | { type: "new-guild"; step?: "make" | "join" }
  /** The whole topic of a channel. */
  | { type: "topic"; channel: Id }
  /** Pass a message on. */
  | { type: "forward"; message: Message }
  /** The person's status, which everybody can see. */
  | { type: "status" }
  /** Jump to a channel, a person, a guild. */
  | { type: "jump" }
  /** The keys that do something. */
  | { type: "keys" };

export const overlay = new Cell<Overlay | null>(null);

export function showOverlay(next: Overlay): void {
  overlay.set(next);
}

export function hideOverlay(): void {
  overlay.set(null);
}
