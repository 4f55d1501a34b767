import { isAfter } from "../../core/model/ids";
import type { Id } from "../../core/model/types";

/** The messages of a channel that are in the page: ids, oldest first. */
export interface Shown {
  readonly ids: readonly Id[];
  readonly hasOlder: boolean;
  /** The first and the last message that somebody has on the screen, as places in `ids`. */
  readonly first: number;
  readonly last: number;
}

/**
 * Decides up to where a channel is read: what was on the screen while the window had the focus. Who jumps over unread messages has not read them;
 * only when the view comes to where reading had stopped does it go on from there.
 */
export class Reading {
  #isJoined = false;

  /** The view has moved without showing what lies between. */
  jumped(): void {
    this.#isJoined = false;
  }

  /** The person wants all to count as read. */
  joined(): void {
    this.#isJoined = true;
  }

  /** The message up to which all is read now; undefined when that is no news. */
  read({ ids, hasOlder, first, last }: Shown, upTo: Id | null): Id | undefined {
    const next = firstAfter(ids, upTo);
    const isKnown = next > 0 || !hasOlder;
    this.#isJoined ||= upTo === null || (isKnown && first <= next);
    const seen = ids[last];
    return this.#isJoined && isAfter(seen, upTo) ? seen : undefined;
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

/** The message behind which the line "New" stands; undefined: there is no line. */
export type Line = Id | undefined;

/**
 * The line after others wrote. It stands still while somebody reads. Messages that nobody has looked at get one when there is none, or when the
 * window had lost the focus and all before them was read: that is a new visit.
 */
export function lineAfter(line: Line, news: { last: Id; upTo: Id | null; isSeen: boolean; hasFocus: boolean }): Line {
  if (news.isSeen || isAfter(news.last, news.upTo)) return line;
  return line === undefined || !news.hasFocus ? news.last : line;
}
