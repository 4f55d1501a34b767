import { idAt } from "../../core/model/ids";
import type { Id } from "../../core/model/types";

export const filters = ["from", "in", "has", "mentions", "before", "after", "during", "pinned"] as const;
export type Filter = (typeof filters)[number];
export const traits = ["link", "image", "file", "video", "sound", "embed", "poll"];

export interface Term {
  filter: Filter | undefined;
  /** As it was typed. */
  whole: string;
  /** Without its filter, minus sign and quotation marks. */
  value: string;
  /** It begins with a minus sign. For a word, the server decides whether that excludes it. */
  isNegated: boolean;
  /** Its place in the text. */
  start: number;
  end: number;
}

const quoted = '["“”„][^"“”„]*["“”„]?';
const term = new RegExp(`-?(${filters.join("|")}): ?(${quoted}|\\S*)|-?${quoted}|\\S+`, "gi");

/** Splits a search into words, phrases and filters. */
export function termsOf(text: string): Term[] {
  return [...text.matchAll(term)].map(({ 0: whole, 1: name, 2: value, index }) => ({
    filter: name?.toLowerCase() as Filter | undefined,
    whole,
    value: (value?.replace(/^[@#]/, "") ?? whole.replace(/^-/, "")).replace(/["“”„]/g, ""),
    isNegated: whole.startsWith("-"),
    start: index,
    end: index + whole.length,
  }));
}

/** A search without its filters. */
export const wordsOf = (text: string): string =>
  termsOf(text)
    .flatMap(({ filter, whole }) => (filter ? [] : whole))
    .join(" ");

/** The search with some of its terms replaced. An empty replacement removes one. */
export function rewritten(text: string, terms: readonly Term[], replace: (term: Term) => string): string {
  const all = termsOf(text).map((one) => (terms.some(({ start }) => start === one.start) ? replace(one) : one.whole));
  return all.filter(Boolean).join(" ");
}

/** A person or a channel that a filter can name. */
export interface Choice {
  id: Id;
  /** The value to type. */
  name: string;
  shown?: string;
}

/** What a search was understood as. */
export interface Reading {
  parameters: URLSearchParams;
  /** The valid filters, each with its value as people know it. */
  applied: { term: Term; shown: string }[];
  /** The filters whose value means nothing here. They are searched as text. */
  invalid: Term[];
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
const idParameters: Partial<Record<Filter, string>> = { from: "author_id", mentions: "mentions", in: "channel_id" };

/** Turns a search into the parameters of the API. `find` gives the people or channels with a name. */
export async function read(text: string, find: (filter: Filter, name: string) => Promise<Choice[]>): Promise<Reading> {
  const reading: Reading = { parameters: new URLSearchParams(), applied: [], invalid: [] };
  const words: string[] = [];
  for (const term of termsOf(text)) {
    const { filter, value } = term;
    const name = filter && idParameters[filter];
    const choices = name && value ? await find(filter, value) : [];
    const pairs = name ? choices.map(({ id }): Pair => [term.isNegated ? `exclude_${name}` : name, id]) : pairsOf(term);
    for (const pair of pairs) add(reading.parameters, pair);
    if (pairs.length > 0) reading.applied.push({ term, shown: choices[0]?.shown ?? choices[0]?.name ?? value });
    else words.push(term.whole);
    if (filter && pairs.length === 0) reading.invalid.push(term);
  }
  reading.parameters.set("content", words.join(" "));
  if (reading.parameters.has("channel_id")) reading.parameters.set("include_threads", "true");
  return reading;
}

type Pair = [name: string, value: string];

/** Of two bounds, the narrower one counts. */
function add(parameters: URLSearchParams, [name, value]: Pair): void {
  const former = name === "min_id" || name === "max_id" ? parameters.get(name) : null;
  if (former === null) parameters.append(name, value);
  else if (BigInt(value) > BigInt(former) === (name === "min_id")) parameters.set(name, value);
}

function pairsOf({ filter, value: typed, isNegated }: Term): Pair[] {
  const value = typed.toLowerCase();
  if (filter === "has") return traits.includes(value) ? [[filter, isNegated ? `-${value}` : value]] : [];
  if (filter === "pinned") return /^(true|false)$/.test(value) ? [[filter, `${(value === "true") !== isNegated}`]] : [];
  const [start, end] = period(value)?.map((time) => idAt(Math.min(time, lastTime))) ?? [];
  if (!filter || !start || !end) return [];
  if (filter === "before") return [[isNegated ? "min_id" : "max_id", start]];
  if (filter === "after") return [[isNegated ? "max_id" : "min_id", end]];
  if (isNegated) return [];
  return [
    ["min_id", start],
    ["max_id", end],
  ];
}
