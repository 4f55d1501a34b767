import { folded } from "../emoji/forms";

/** The name being typed at the caret. */
export interface Asked {
  readonly sign: "@" | "#" | ":";
  readonly query: string;
  /** Where the sign stands. */
  readonly from: number;
}

/** Finds the name being typed, from the text before the caret; undefined if there is none. */
export function askedAt(text: string, caret: number): Asked | undefined {
  const line = text.slice(text.lastIndexOf("\n", caret - 1) + 1, caret);
  const found = /(?:^|[^\p{L}\p{N}_<:])([@#:])([\p{L}\p{N}\p{M}_.+-]{0,32})$/u.exec(line);
  const [, sign, query = ""] = found ?? [];
  // `:D` and `:-)` are faces by themselves.
  if (!sign || (sign === ":" && !/^[\p{L}\p{N}+]./u.test(query))) return undefined;
  // In code nothing has a name.
  const isInCode =
    text.slice(0, caret).split("```").length % 2 === 0 || line.replaceAll("```", "").split("`").length % 2 === 0;
  if (isInCode) return undefined;
  return { sign: sign as Asked["sign"], query, from: caret - query.length - 1 };
}

/** Something that can be named: `names` are what a search looks at, the one that counts most first. */
export interface Choice {
  readonly key: string;
  readonly names: readonly string[];
}

/** The choices that fit, the best first; among equals the order stays. A choice fits when one of its names, or a word in it, begins so. */
export function fitting<C extends Choice>(choices: Iterable<C>, query: string, most = 8): readonly C[] {
  const asked = folded(query).join(" ");
  const found: { choice: C; rank: number }[] = [];
  for (const choice of choices) {
    const rank = asked === "" ? 1 : rankOf(choice, asked);
    if (rank > 0) found.push({ choice, rank });
  }
  return found
    .sort((a, b) => b.rank - a.rank)
    .slice(0, most)
    .map(({ choice }) => choice);
}

function rankOf({ names }: Choice, asked: string): number {
  let best = 0;
  for (const name of names) {
    const words = folded(name).join(" ");
    if (words === asked) return 4;
    if (words.startsWith(asked)) best = Math.max(best, 3);
    else if (words.includes(` ${asked}`)) best = Math.max(best, 2);
    else if (asked.length > 2 && words.includes(asked)) best = Math.max(best, 1);
  }
  return best;
}

/**
 * Returns the choice that Enter or Tab takes. `shown` is the list on the screen, with the query that it answers and its marked choice. If
 * more was typed since, or the list has changed, the match for the current text counts, not the position in the old list.
 */
export function taken<C extends Choice>(
  now: { query: string; choices: readonly C[] },
  shown: { query: string; marked: string | undefined },
): C | undefined {
  const marked = shown.query === now.query ? now.choices.find(({ key }) => key === shown.marked) : undefined;
  return marked ?? now.choices[0];
}
