import { isEphemeral } from "../../core/history/ephemeral";
import { daysBetween } from "../../core/i18n/times";
import { bridgedFlag, isUserMessage, type Message, MessageType } from "../../core/model/types";
import type { PendingMessage } from "../../core/outbox/outbox";

/** A row of a channel: what stands before the first message, a message, one that is on its way, or a run of blocked people's. */
export type Row =
  | { readonly key: "beginning" }
  | { readonly key: string; readonly message: Message }
  | { readonly key: string; readonly pending: PendingMessage }
  /** While it is open, its messages follow as rows of their own. */
  | { readonly key: string; readonly blocked: readonly Message[]; readonly isOpen: boolean };

/** The authors whose messages are collapsed, and the messages whose run the user has expanded. */
export interface Collapsing {
  readonly authors: readonly string[];
  readonly opened: readonly string[];
}

const beginning: Row = { key: "beginning" };

/** Builds a channel's rows. An unchanged message keeps its row, and a pending one keeps its key when confirmed, so nothing flickers. */
export class RowBuilder {
  /** The keys of messages that were on their way here, and the ids that they were given. */
  readonly #sent = new Set<string>();
  readonly #keys = new Map<string, string>();
  /** The key of the row that stands for each collapsed message. */
  readonly #collapsed = new Map<string, string>();
  readonly #cache = new WeakMap<object, Row>();

  of(
    messages: readonly Message[],
    pending: readonly PendingMessage[],
    isWhole: boolean,
    collapsing?: Collapsing,
  ): readonly Row[] {
    for (const { key } of pending) this.#sent.add(key);
    const rows: Row[] = isWhole ? [beginning] : [];
    const there = new Set<string>();
    const blocked = new Set(collapsing?.authors);
    let run: Message[] = [];
    const collapse = () => {
      const [first] = run;
      if (!first) return;
      const key = `blocked ${first.id}`;
      const isOpen = run.some(({ id }) => collapsing?.opened.includes(id));
      rows.push({ key, blocked: run, isOpen }, ...(isOpen ? run.map((one) => this.#rowOf(one)) : []));
      if (!isOpen) for (const { id } of run) this.#collapsed.set(id, key);
      run = [];
    };
    this.#collapsed.clear();
    for (const message of messages) {
      if (blocked.has(message.author.id)) {
        run.push(message);
        continue;
      }
      collapse();
      const row = this.#rowOf(message);
      if (row.key !== message.id) there.add(row.key);
      rows.push(row);
    }
    collapse();
    for (const one of pending) {
      // For a moment it is both on its way and there.
      if (!there.has(one.key)) rows.push(this.#cache.get(one) ?? this.#make(one, { key: one.key, pending: one }));
    }
    return rows;
  }

  keyOf(message: Message): string {
    return this.#collapsed.get(message.id) ?? this.#rowOf(message).key;
  }

  #rowOf(message: Message): Row {
    const made = this.#cache.get(message);
    if (made) return made;
    const nonce = String(message.nonce ?? "");
    if (this.#sent.has(nonce)) this.#keys.set(message.id, nonce);
    return this.#make(message, { key: this.#keys.get(message.id) ?? message.id, message });
  }

  #make(from: object, row: Row): Row {
    this.#cache.set(from, row);
    return row;
  }
}

/** How many messages stand in the rows before this one. */
export function messagesBefore(rows: readonly Row[], index: number): number {
  return rows
    .slice(0, Math.max(0, index))
    .reduce((sum, row) => sum + ("message" in row ? 1 : "blocked" in row && !row.isOpen ? row.blocked.length : 0), 0);
}

function authorship(row: Row, me: string): { author: string; time: number; isPlain: boolean } | undefined {
  if ("pending" in row) return { author: me, time: row.pending.writtenAt, isPlain: !row.pending.reply };
  if ("blocked" in row) return { author: "", time: Date.parse(row.blocked[0]?.timestamp ?? ""), isPlain: false };
  if (!("message" in row)) return undefined;
  const { author, timestamp, type, webhook_id: webhook, interaction, flags } = row.message;
  // A webhook speaks with many faces, and only a group's first message shows the bridge's tag.
  const face = webhook ? ` ${author.username} ${author.avatar}` : flags & bridgedFlag ? " bridged" : "";
  return {
    author: author.id + face,
    time: Date.parse(timestamp),
    isPlain: type === MessageType.plain && !interaction && !isEphemeral(row.message),
  };
}

/** An author's consecutive messages within this time form one group. */
const groupWindowMs = 7 * 60_000;

/** How a row relates to the previous one. */
export interface Grouping {
  /** Whether the row continues the previous one's group. */
  readonly isContinued: boolean;
  /** The day that begins with this row (milliseconds since 1970). */
  readonly day: number | undefined;
}

export function grouping(before: Row | undefined, row: Row, me: string): Grouping {
  const previous = before && authorship(before, me);
  const now = authorship(row, me);
  if (!now) return { isContinued: false, day: undefined };
  // The first row's predecessor is unknown as long as there are older messages.
  const isNewDay = before !== undefined && (!previous || daysBetween(previous.time, now.time) !== 0);
  const isContinued =
    !isNewDay &&
    previous !== undefined &&
    startsGroup(before) &&
    previous.author === now.author &&
    now.isPlain &&
    now.time - previous.time < groupWindowMs;
  return { isContinued, day: isNewDay ? now.time : undefined };
}

/** Whether later messages can be grouped under this row. */
function startsGroup(row: Row | undefined): boolean {
  if (!row || !("message" in row)) return row !== undefined;
  return !isEphemeral(row.message) && isUserMessage(row.message);
}
