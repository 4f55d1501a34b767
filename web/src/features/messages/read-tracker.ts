import { isAfter } from "../../core/model/ids";
import type { Id } from "../../core/model/types";

/** The loaded message ids, oldest first, with the visible range. */
export interface VisibleMessages {
  readonly ids: readonly Id[];
  readonly hasOlder: boolean;
  /** The first and the last message that somebody has on the screen, as places in `ids`. */
  readonly first: number;
  readonly last: number;
}

/** Decides how far a channel is read. After a jump over unread messages, nothing counts until the view returns to the first of them. */
export class ReadTracker {
  #isContiguous = false;

  /** The view has moved without showing what lies between. */
  jumped(): void {
    this.#isContiguous = false;
  }

  /** Counts the skipped messages as read. */
  caughtUp(): void {
    this.#isContiguous = true;
  }

  /** The message up to which all is read now; undefined when that is no news. */
  read({ ids, hasOlder, first, last }: VisibleMessages, upTo: Id | null): Id | undefined {
    const next = firstAfter(ids, upTo);
    const isKnown = next > 0 || !hasOlder;
    this.#isContiguous ||= upTo === null || (isKnown && first <= next);
    const seen = ids[last];
    return this.#isContiguous && isAfter(seen, upTo) ? seen : undefined;
  }
}

/** The place of the first message that is newer than this one; the length when there is none. */
export function firstAfter(ids: readonly Id[], id: Id | null): number {
  let low = 0;
  let high = ids.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isAfter(ids[middle], id)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The message that the "New" divider follows, or undefined. */
export type Divider = Id | undefined;

/**
 * Returns the divider after new messages. It stays while the user reads. Unseen messages get one if there is none, or if the window has
 * lost the focus and all earlier ones were read.
 */
export function nextDivider(
  divider: Divider,
  news: { last: Id; upTo: Id | null; isSeen: boolean; hasFocus: boolean },
): Divider {
  if (news.isSeen || isAfter(news.last, news.upTo)) return divider;
  return divider === undefined || !news.hasFocus ? news.last : divider;
}
