import type { Id } from "../model/types";
import type { Value } from "../reactive";

/** The ways in which this browser notifies the person of a message. */
export interface NoticeChoice {
  readonly desktop: boolean;
  readonly sound: boolean;
}

/** Notifications, their sound, and the number in the page's title. Of several tabs one speaks for all. */
export interface Notices {
  readonly choice: Value<NoticeChoice>;
  choose(change: Partial<NoticeChoice>): void;
  /** The browser's notification permission: "missing" where it knows no notifications, as on plain HTTP. */
  readonly permission: Value<"granted" | "denied" | "default" | "missing">;
  /** Asks for the permission; only from within a click. */
  ask(): Promise<void>;
  /** Sets the page's title; the number of unread mentions goes in front of it. */
  setTitle(title: string): void;
  /** How a click on a notification goes to a place such as `/channels/1/2/3`. */
  openWith(go: (address: string) => void): void;
  /** How a message's text becomes a notification's: with names in the place of ids, and without spoilers. */
  describeWith(describe: (text: string, guild: Id | undefined) => string): void;
}
