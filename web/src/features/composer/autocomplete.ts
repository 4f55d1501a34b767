import { searchTerms } from "../emoji/forms";
import { joinsWord, maskVerbatim, unspacedScript } from "./wire";

/** The name being typed at the caret. */
export interface AutocompleteQuery {
  readonly trigger: "@" | "#" | ":";
  readonly query: string;
  /** Where the sign stands. */
  readonly from: number;
}

/** Finds the name being typed, from the text before the caret; undefined if there is none. */
export function queryAtCaret(text: string, caret: number): AutocompleteQuery | undefined {
  const line = text.slice(text.lastIndexOf("\n", caret - 1) + 1, caret);
  // A name may have a second word, as in `@Greta H`.
  const found = /([@＠#＃:])((?:[\p{L}\p{N}\p{M}_.+-]{1,32}(?: [\p{L}\p{N}][\p{L}\p{N}\p{M}]{0,31})?)?)$/u.exec(
    maskVerbatim(line),
  );
  if (!found) return undefined;
  const [, typedSign = "", query = ""] = found;
  const sign = typedSign.normalize("NFKC");
  const before = line[found.index - 1] ?? " ";
  if (joinsWord(before) || before === "<" || before === ":") return undefined;
  // `:D` and `:-)` are faces by themselves.
  if (sign === ":" && (unspacedScript.test(before) || !/^[\p{L}\p{N}+]\S+$/u.test(query))) return undefined;
  // In code nothing has a name.
  const isInCode =
    text.slice(0, caret).split("```").length % 2 === 0 || line.replaceAll("```", "").split("`").length % 2 === 0;
  if (isInCode) return undefined;
  return {
    trigger: sign as AutocompleteQuery["trigger"],
    query: query.normalize("NFKC"),
    from: caret - query.length - 1,
  };
}

/** An autocomplete candidate. `names` are searched, the most important first. */
export interface Candidate {
  readonly key: string;
  readonly names: readonly string[];
}

/** Returns the candidates with a name or word that starts with the query, best first. The sort is stable. */
export function bestMatches<C extends Candidate>(choices: Iterable<C>, query: string, limit = 8): readonly C[] {
  const asked = searchTerms(query).join(" ");
  const found: { choice: C; rank: number }[] = [];
  for (const choice of choices) {
    const rank = asked === "" ? 1 : rankOf(choice, asked);
    if (rank > 0) found.push({ choice, rank });
  }
  return found
    .sort((a, b) => b.rank - a.rank)
    .slice(0, limit)
    .map(({ choice }) => choice);
}

/** Splitting names into words takes most of a search, and each typed letter searches the same ones. */
const wordsOf = new WeakMap<Candidate["names"], string[]>();

function rankOf({ names }: Candidate, asked: string): number {
  const all = wordsOf.get(names) ?? names.map((name) => searchTerms(name.normalize("NFKC")).join(" "));
  wordsOf.set(names, all);
  let best = 0;
  for (const words of all) {
    if (words === asked) return 4;
    if (words.startsWith(asked)) best = Math.max(best, 3);
    else if (words.includes(` ${asked}`)) best = Math.max(best, 2);
    else if ((asked.length > 2 || unspacedScript.test(asked)) && words.includes(asked)) best = Math.max(best, 1);
  }
  return best;
}

/**
 * Returns the choice that Enter or Tab takes. `shown` is the list on the screen, with the query that it answers and its marked choice. If
 * more was typed since, or the list has changed, the match for the current text counts, not the position in the old list.
 */
export function selectedCandidate<C extends Candidate>(
  now: { query: string; choices: readonly C[] },
  shown: { query: string; marked: string | undefined },
): C | undefined {
  const marked = shown.query === now.query ? now.choices.find(({ key }) => key === shown.marked) : undefined;
  return marked ?? now.choices[0];
}
