import { isEphemeral } from "../../core/history/ephemeral";
import { daysBetween } from "../../core/i18n/times";
import { type Message, MessageType } from "../../core/model/types";
import type { Pending } from "../../core/outbox/outbox";

/** A row of a channel: what stands before the first message, a message, one that is on its way, or a run of blocked people's. */
export type Row =
  | { readonly key: "beginning" }
  | { readonly key: string; readonly message: Message }
  | { readonly key: string; readonly pending: Pending }
  /** While it is open, its messages follow as rows of their own. */
  | { readonly key: string; readonly blocked: readonly Message[]; readonly isOpen: boolean };

/** Whose messages are folded away, and the messages whose run the person has opened. */
export interface Folding {
  readonly authors: readonly string[];
  readonly opened: readonly string[];
}

const beginning: Row = { key: "beginning" };

/**
 * Makes the rows of a channel. A message of one's own keeps its row when the server has given it an id, so that nothing moves and nothing
 * flickers; and as long as a message is the same, its row is.
 */
export class Rows {
  /** The keys of messages that were on their way here, and the ids that they were given. */
  readonly #sent = new Set<string>();
  readonly #keys = new Map<string, string>();
  /** The row that stands for each message that is folded away. */
  readonly #folded = new Map<string, string>();
  readonly #made = new WeakMap<object, Row>();

  of(messages: readonly Message[], pending: readonly Pending[], isWhole: boolean, folding?: Folding): readonly Row[] {
    for (const { key } of pending) this.#sent.add(key);
    const rows: Row[] = isWhole ? [beginning] : [];
    const there = new Set<string>();
    const blocked = new Set(folding?.authors);
    let run: Message[] = [];
    const fold = () => {
      const [first] = run;
      if (!first) return;
      const key = `blocked ${first.id}`;
      const isOpen = run.some(({ id }) => folding?.opened.includes(id));
      rows.push({ key, blocked: run, isOpen }, ...(isOpen ? run.map((one) => this.#rowOf(one)) : []));
      if (!isOpen) for (const { id } of run) this.#folded.set(id, key);
      run = [];
    };
    this.#folded.clear();
    for (const message of messages) {
      if (blocked.has(message.author.id)) {
        run.push(message);
        continue;
      }
      fold();
      const row = this.#rowOf(message);
      if (row.key !== message.id) there.add(row.key);
      rows.push(row);
    }
    fold();
    for (const one of pending) {
      // For a moment it is both on its way and there.
      if (!there.has(one.key)) rows.push(this.#made.get(one) ?? this.#make(one, { key: one.key, pending: one }));
    }
    return rows;
  }

  keyOf(message: Message): string {
    return this.#folded.get(message.id) ?? this.#rowOf(message).key;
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

/** How many messages stand in the rows before this one. */
export function messagesBefore(rows: readonly Row[], index: number): number {
  return rows
    .slice(0, Math.max(0, index))
    .reduce((sum, row) => sum + ("message" in row ? 1 : "blocked" in row && !row.isOpen ? row.blocked.length : 0), 0);
}

/** Who wrote a row, and when. */
function writing(row: Row, me: string): { author: string; time: number; isPlain: boolean } | undefined {
  if ("pending" in row) return { author: me, time: row.pending.writtenAt, isPlain: !row.pending.reply };
  if ("blocked" in row) return { author: "", time: Date.parse(row.blocked[0]?.timestamp ?? ""), isPlain: false };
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
