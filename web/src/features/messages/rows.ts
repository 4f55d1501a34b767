import { isEphemeral } from "../../core/history/ephemeral";
import { daysBetween } from "../../core/language/times";
import { type Message, MessageType } from "../../core/model/types";
import type { Pending } from "../../core/outbox/outbox";

/** A row of a channel: what stands before the first message, a message, or one that is on its way. */
export type Row =
  | { readonly key: "beginning" }
  | { readonly key: string; readonly message: Message }
  | { readonly key: string; readonly pending: Pending };

const beginning: Row = { key: "beginning" };

/**
 * Makes the rows of a channel. A message of one's own keeps its row when the server has given it an id, so that nothing moves and nothing
 * flickers; and as long as a message is the same, its row is.
 */
export class Rows {
  /** The keys of messages that were on their way here, and the ids that they were given. */
  readonly #sent = new Set<string>();
  readonly #keys = new Map<string, string>();
  readonly #made = new WeakMap<object, Row>();

  of(messages: readonly Message[], pending: readonly Pending[], isWhole: boolean): readonly Row[] {
    for (const { key } of pending) this.#sent.add(key);
    const rows: Row[] = isWhole ? [beginning] : [];
    const there = new Set<string>();
    for (const message of messages) {
      const row = this.#rowOf(message);
      if (row.key !== message.id) there.add(row.key);
      rows.push(row);
    }
    for (const one of pending) {
      // For a moment it is both on its way and there.
      if (!there.has(one.key)) rows.push(this.#made.get(one) ?? this.#make(one, { key: one.key, pending: one }));
    }
    return rows;
  }

  keyOf(message: Message): string {
    return this.#rowOf(message).key;
  }

  #rowOf(message: Message): Row {
    const made = this.#made.get(message);
    if (made) return made;
    const nonce = String(message.nonce ?? "");
    if (this.#sent.has(nonce)) this.#keys.set(message.id, nonce);
    return this.#make(message, { key: this.#keys.get(message.id) ?? message.id, message });
  }

  #make(from: object, row: Row): Row {
    this.#made.set(from, row);
    return row;
  }
}

/** Who wrote a row, and when. */
function writing(row: Row, me: string): { author: string; time: number; isPlain: boolean } | undefined {
  if ("pending" in row) return { author: me, time: row.pending.writtenAt, isPlain: !row.pending.reply };
  if (!("message" in row)) return undefined;
  const { author, timestamp, type, webhook_id: webhook, interaction } = row.message;
  return {
    // A webhook speaks with many faces.
    author: webhook ? `${author.id} ${author.username} ${author.avatar}` : author.id,
    time: Date.parse(timestamp),
    isPlain: type === MessageType.plain && !interaction && !isEphemeral(row.message),
  };
}

/** Lines of one person that follow each other within some minutes stand under one name. */
const together = 7 * 60_000;

/** The boundary between a row and the one before it. */
export interface Joint {
  /** Whether the row goes on under the name above. */
  readonly goesOn: boolean;
  /** The day that begins with this row (milliseconds since 1970). */
  readonly day: number | undefined;
}

export function joint(before: Row | undefined, row: Row, me: string): Joint {
  const former = before && writing(before, me);
  const now = writing(row, me);
  if (!now) return { goesOn: false, day: undefined };
  // The first row's predecessor is unknown as long as there are older messages.
  const isNewDay = before !== undefined && (!former || daysBetween(former.time, now.time) !== 0);
  const goesOn =
    !isNewDay &&
    former !== undefined &&
    isSpoken(before) &&
    former.author === now.author &&
    now.isPlain &&
    now.time - former.time < together;
  return { goesOn, day: isNewDay ? now.time : undefined };
}

/** Whether a row has a name that others can stand under. */
function isSpoken(row: Row | undefined): boolean {
  if (!row || !("message" in row)) return row !== undefined;
  if (isEphemeral(row.message)) return false;
  const { type } = row.message;
  return type === MessageType.plain || type === MessageType.reply || (type >= 20 && type !== MessageType.pollResult);
}
