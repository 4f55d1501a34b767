/** An entry of MkDocs's search index: a whole page, or one section if its location has an anchor. */
export interface Entry {
  readonly location: string;
  readonly title: string;
  readonly text: string;
}

export interface Hit {
  readonly location: string;
  readonly title: string;
  /** The text before the first match, the match, and the text after it. */
  readonly excerpt: readonly [string, string, string];
}

/** Most readers use or run a server, so the pages for programmers count less. */
const forProgrammers = /^(api|internals)\//;

/** So "backups" finds "backup", "banned" finds "ban", and "upgrade" finds "upgrading". */
const stem = (word: string) =>
  word.replace(/^([a-z]{2,}?([a-z]))(?:\2?ing|\2?ed|s)$/, "$1").replace(/^([a-z]{4,})e$/, "$1");

/** Matches only at the start of a word, so that "port" does not find "report". */
const pattern = (text: string) => new RegExp(text.replace(/[^\w ]/g, "\\$&").replace(/^\w/, "\\b$&"), "gi");

const count = (text: string, word: RegExp) => text.match(word)?.length ?? 0;

/** The sections that have every word, the best first. Words match as text, so a key or an error message can be pasted. */
export function search(entries: readonly Entry[], query: string): Hit[] {
  const typed = query.toLowerCase().match(/[^\s"“”]+/g) ?? [];
  if (typed.length === 0) return [];
  const [phrase, words] = [pattern(typed.join(" ")), typed.map(stem).map(pattern)];
  const pages = new Map(entries.map(({ location, title }) => [location, title]));
  const hits = entries.flatMap((entry) => {
    const [path = "", anchor] = entry.location.split("#");
    if (!anchor) return [];
    const page = pages.get(path) ?? "";
    const title = entry.title === page ? page : `${page} › ${entry.title}`;
    const { title: own, text } = entry;
    if (!words.every((word) => count(title, word) || count(text, word))) return [];
    const points = words.map((word) => 4 * count(own, word) + 2 * count(title, word) + Math.log1p(count(text, word)));
    const exact = words.length > 1 && count(`${own} ${text}`, phrase) ? 5 * words.length : 0;
    const score = points.reduce((sum, one) => sum + one, exact) * (forProgrammers.test(path) ? 0.6 : 1);
    const match = [phrase, ...words].find((one) => count(text, one));
    return { location: entry.location, title, excerpt: excerpt(text, match), score };
  });
  return hits.sort((one, other) => other.score - one.score);
}

function excerpt(text: string, match: RegExp | undefined): Hit["excerpt"] {
  const [at, length] = match ? [text.search(match), text.match(match)?.[0].length ?? 0] : [0, 0];
  const [before, after] = [text.slice(0, at), text.slice(at + length)];
  return [
    before.length > 60 ? before.slice(-60).replace(/^\S*/, "…") : before,
    text.slice(at, at + length),
    after.length > 140 ? after.slice(0, 140).replace(/\S*$/, "…") : after,
  ];
}
