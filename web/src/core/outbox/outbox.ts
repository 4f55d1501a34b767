import type { Id, Message } from "../model/types";

/** A file that goes with a message. `progress`: the share that has been sent, 0 to 1. */
export interface OutgoingFile {
  readonly key: string;
  readonly name: string;
  readonly size: number;
  readonly type: string;
  readonly description?: string;
  readonly progress: number;
  /** The bytes, as long as they are in memory: for a preview. */
  readonly blob?: Blob;
}

/** A message that is not yet known to be stored. It has the place at the end of its channel, in the order of writing. */
export interface Pending {
  /** The nonce: it never changes, so that a repeated try is one message. */
  readonly key: string;
  readonly channel: Id;
  readonly content: string;
  readonly reply: { message: Id; author: string; excerpt: string; mention: boolean } | null;
  readonly files: readonly OutgoingFile[];
  /** The message that this one passes on; then it has nothing of its own. */
  readonly forward?: Message;
  readonly silent?: boolean;
  readonly writtenAt: number;
  /** `waits`: for the line or for its turn. `failed`: the server refused it; it stays until it is sent or taken back. */
  readonly state: "waits" | "sending" | "failed";
  /** The server said to wait until then (milliseconds since 1970), as in slow mode. It goes out by itself. */
  readonly until: number | null;
  readonly error: Error | null;
}

export interface DraftFile {
  readonly file: File;
  /** A description of the file, for those who cannot see it. */
  readonly description?: string;
}

export interface Draft {
  readonly content: string;
  readonly files: readonly DraftFile[];
  readonly reply?: { message: Message; mention: boolean };
}

/** Why an edit, deletion or reaction of one's own did not take. `text`: what an edit was to say, so that it is not lost. */
export interface Complaint {
  readonly error: Error;
  readonly deed: "edit" | "remove" | "react";
  readonly text?: string;
}

/** The actions taken here that the server has not stored yet. They survive a reload and a closed tab, and happen once each, in order, except that a slow upload holds up only later uploads. */
export interface Outbox {
  pending(channel: Id): readonly Pending[];
  /** `silent`: it notifies nobody. */
  send(channel: Id, draft: Draft, silent?: boolean): void;
  /** Passes a message on to a channel, as it is when it is sent. */
  forward(channel: Id, message: Message): void;
  retry(key: string): void;
  /** Gives back what was written, so that it can go into the field again; undefined when it is too late for that. */
  takeBack(key: string): Pending | undefined;
  edit(message: Message, content: string): void;
  /** Deletes the message; it is gone from the screen at once. */
  remove(message: Message): void;
  /** Adds or takes back one's own reaction. `emoji`: the character, or `name:id`. */
  react(message: Message, emoji: string, add: boolean): void;
  /** Returns the error that a message shows for a failed action, until the action is repeated or forgotten. */
  complaint(message: Id): Complaint | null;
  again(message: Id): void;
  forget(message: Id): void;
}
