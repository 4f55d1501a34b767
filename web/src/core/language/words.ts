import { Cell } from "../reactive";

/** The languages of the interface. */
export const languages = ["en", "de"] as const;
export type Language = (typeof languages)[number];

/** The language of the interface; app/look.ts changes it when the words are there. */
export const language = new Cell<Language>("en");

/** The first of the browser's languages that the interface has. */
export function preferredLanguage(): Language {
  const wanted = globalThis.navigator?.languages ?? [];
  return wanted.map((tag) => languages.find((one) => tag.startsWith(one))).find(Boolean) ?? "en";
}

/**
 * The words of one feature in every language: texts, and functions for texts with something in them. Read them with
 * `words(table)`, in views through `useWords` (ui/words.ts).
 */
export interface Table<W> {
  readonly en: W;
  de?: W;
}

/**
 * A table with its words in English and German. What the first page needs has the German in a file of its own, beside it
 * (`words.de.ts`), so that nobody loads a language that they do not read; test/words.test.ts finds one that is missing.
 */
export function table<W extends object>(en: W, de?: W): Table<W> {
  return de ? { en, de } : { en };
}

/** Adds the German words to a table. */
export function inGerman<W>(all: Table<W>, de: W): void {
  all.de = de;
}

/** The table's words in the person's language. */
export function words<W>(all: Table<W>): W {
  return all[language.get()] ?? all.en;
}
