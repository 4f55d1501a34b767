import { idAt } from "../../core/model/ids";
import type { Id } from "../../core/model/types";

export const filters = ["from", "in", "has", "mentions", "before", "after", "during", "pinned"] as const;
export type Filter = (typeof filters)[number];
export const traits = ["link", "image", "file", "video", "sound", "embed", "poll"];

export interface Term {
  filter: Filter | undefined;
  /** Of a filter, without quotation marks; of a word or a phrase, as it was typed. */
  value: string;
  /** Its place in the text. */
  start: number;
  end: number;
}

const quoted = '["“”„][^"“”„]*["“”„]?';
const term = new RegExp(`(${filters.join("|")}): ?(${quoted}|\\S*)|-?${quoted}|\\S+`, "gi");

/** Splits a search into words, phrases and filters. */
export function termsOf(text: string): Term[] {
  return [...text.matchAll(term)].map(({ 0: whole, 1: name, 2: value, index }) => ({
    filter: name?.toLowerCase() as Filter | undefined,
    value: value?.replace(/["“”„]|^[@#]/g, "") ?? whole,
    start: index,
    end: index + whole.length,
  }));
}

/** Matches the searched words in a hit. Only the server has stemmers, so a word's forms are guessed from its beginning. */
export function highlightPattern(text: string): RegExp | undefined {
  const patterns = termsOf(text).flatMap(({ filter, value }) => {
    if (filter || /^-[^-\d]/.test(value)) return [];
    const words = value.match(/\b[a-z](\+\+|#)|[\p{L}\p{N}]+(['’][\p{L}\p{N}]+)*/giu) ?? [];
    return words.map((word) => {
      if (/[+#]/.test(word)) return `\\b${word.replaceAll("+", "\\+")}`;
      // These scripts have no spaces between words.
      if (/[\u0e00-\u109f\u1780-\u17ff\u3000-\ud7ff]/.test(word)) return word;
      const letters = [...word.replace(/['’]/g, "")];
      const isPrefix = value.endsWith("*");
      const isExact = /^["“”„]/.test(value) || /\d/.test(word);
      const kept = isPrefix || isExact ? letters : letters.slice(0, Math.max(4, letters.length - 3));
      const ending = isPrefix ? "*" : `{0,${isExact ? 0 : letters.length - kept.length + 3}}`;
      return `(?<![\\p{L}\\p{N}])${kept.join("['’]?")}[\\p{L}'’]${ending}(?![\\p{L}\\p{N}])`;
    });
  });
  return patterns.length > 0 ? new RegExp(patterns.join("|"), "giu") : undefined;
}

/** A filter whose value means nothing here. */
export class UnknownValue extends Error {
  readonly filter: Filter;

  constructor(filter: Filter, value: string) {
    super(value);
    this.filter = filter;
  }
}

/** The first moment of a year, month or day in the reader's zone, and the first one after it. */
function period(text: string): [number, number] | undefined {
  const parts = /^\d{4}(-\d\d?){0,2}$/.test(text) ? text.split("-").map(Number) : [];
  const at = ([year = Number.NaN, month = 1, day = 1]: number[]) => new Date(year, month - 1, day);
  const start = at(parts);
  const read = [start.getFullYear(), start.getMonth() + 1, start.getDate()];
  if (parts.length === 0 || parts.some((part, index) => part !== read[index])) return undefined;
  return [start.getTime(), at(parts.map((part, index) => (index === parts.length - 1 ? part + 1 : part))).getTime()];
}

/** Ids end in the year 2084. */
const lastTime = Date.UTC(2084, 0);
const idParameters = { from: "author_id", mentions: "mentions", in: "channel_id" };

/** The parameters of the API. `find` gives the ids of the people or channels with a name. */
export async function parametersOf(
  text: string,
  find: (filter: Filter, name: string) => Promise<Id[]>,
): Promise<URLSearchParams> {
  const terms = termsOf(text);
  const parameters = new URLSearchParams({ content: terms.flatMap((one) => (one.filter ? [] : one.value)).join(" ") });
  for (const { filter, value } of terms) {
    if (!filter) continue;
    const pairs = await pairsOf(filter, value.toLowerCase(), find);
    if (pairs.length === 0) throw new UnknownValue(filter, value);
    for (const pair of pairs) parameters.append(...pair);
  }
  return parameters;
}

async function pairsOf(
  filter: Filter,
  value: string,
  find: (filter: Filter, name: string) => Promise<Id[]>,
): Promise<[string, string][]> {
  if (filter === "has") return traits.includes(value) ? [[filter, value]] : [];
  if (filter === "pinned") return value === "true" || value === "false" ? [[filter, value]] : [];
  if (filter === "from" || filter === "mentions" || filter === "in") {
    return (await find(filter, value)).map((id) => [idParameters[filter], id]);
  }
  const [start, end] = period(value)?.map((time) => idAt(Math.min(time, lastTime))) ?? [];
  if (!start || !end) return [];
  if (filter === "before") return [["max_id", start]];
  return filter === "after"
    ? [["min_id", end]]
    : [
        ["min_id", start],
        ["max_id", end],
      ];
}
