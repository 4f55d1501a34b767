import type { Change } from "./database";

/**
 * Notes of people's writes that the database is still storing. A page that closes at that moment loses the write, but `localStorage` stores
 * at once, so the next page repeats it. Each record has one note, its latest.
 */
export class Notes {
  readonly #prefix: string;

  /** @param name of the database. */
  constructor(name: string) {
    this.#prefix = `flux.note ${name} `;
  }

  /** Notes changes down; the answer is to be called when they are in the database. */
  take(changes: readonly Change[]): () => void {
    const notes = changes.filter((change) => isWriting(change, changes)).map((change) => this.#note(change));
    return () => {
      // There may be a later one, which is still on its way.
      for (const [name, text] of notes) if (read(name) === text) reach((storage) => storage.removeItem(name));
    };
  }

  /** Returns the changes that closed pages left unfinished. */
  left(): readonly Change[] {
    const names = reach((storage) => Object.keys(storage)) ?? [];
    return names.flatMap((name) => {
      // Another page may have brought it to its end since.
      const text = name.startsWith(this.#prefix) && read(name);
      return text ? [JSON.parse(text) as Change] : [];
    });
  }

  #note(change: Change): readonly [string, string] {
    const key = "put" in change ? change.put.key : change.delete;
    const note = [`${this.#prefix}${change.shelf} ${key}`, JSON.stringify(change)] as const;
    reach((storage) => storage.setItem(...note));
    return note;
  }
}

/** All else can be had again. A message is of no use without its files, whose bytes are too many for a note. */
function isWriting({ shelf }: Change, changes: readonly Change[]): boolean {
  const hasFiles = changes.some((change) => change.shelf === "files" && "put" in change);
  return shelf === "drafts" || (shelf === "jobs" && !hasFiles);
}

const read = (name: string) => reach((storage) => storage.getItem(name));

/** A browser that keeps nothing, or has no room, does without notes. */
function reach<T>(ask: (storage: Storage) => T): T | undefined {
  try {
    return ask(localStorage);
  } catch {
    return undefined;
  }
}
