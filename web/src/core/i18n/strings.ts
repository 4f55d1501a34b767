import { catalogues, type Language } from "words/languages";
import { Cell } from "../reactive";
import { type Catalogue, compile, matchLanguage } from "./catalogue";

export type { Language };

/** The languages of the interface: English, and one for each other file in locales/. */
export const languages = ["en", ...Object.keys(catalogues)] as readonly Language[];

/** The language of the interface; app/look.ts changes it when its catalogue is there. */
export const language = new Cell<Language>("en");

/** The first of the browser's languages that the interface has. */
export const preferredLanguage = (): Language => matchLanguage(navigator.languages, languages) ?? "en";

/**
 * One section of locales/en.json, as tools/words.py writes it for `import { composerWords } from "words/composer"`. Read it with
 * `words(table)`, in views through `useWords` (ui/words.ts).
 */
export interface Table<W> {
  readonly name: string;
  readonly en: Catalogue;
  /** Never there: it carries the type of the texts. */
  readonly type?: W;
}

export type WordsOf<T> = T extends Table<infer W> ? W : never;

const loaded = new Map<Language, Readonly<Record<string, Catalogue>>>();
const compiled = new Map<string, unknown>();

/** Loads a language's catalogue. Fails without a connection. */
export async function loadLanguage(wanted: Language): Promise<void> {
  if (wanted === "en" || loaded.has(wanted)) return;
  loaded.set(wanted, await (await fetch(catalogues[wanted])).json());
}

/** The table's texts in the person's language. */
export function words<W>({ name, en }: Table<W>): W {
  const chosen = language.get();
  const key = `${chosen} ${name}`;
  if (!compiled.has(key)) compiled.set(key, compile(en, loaded.get(chosen)?.[name], chosen));
  return compiled.get(key) as W;
}
