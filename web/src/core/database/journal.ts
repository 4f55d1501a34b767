import type { Change } from "./database";

/**
 * A write-ahead journal in `localStorage`. A closing page loses its unfinished IndexedDB writes, but `localStorage` is synchronous, so the
 * next page can replay them. Each record has one entry, its latest.
 */
export class Journal {
  readonly #prefix: string;

  /** @param name of the database. */
  constructor(name: string) {
    this.#prefix = `flux.note ${name} `;
  }

  /** Records changes. Call the returned function once they are committed. */
  record(changes: readonly Change[]): () => void {
    const entries = changes.filter((change) => isUserContent(change, changes)).map((change) => this.#append(change));
    return () => {
      // There may be a later one, which is still on its way.
      for (const [name, text] of entries)
        if (read(name) === text) tryLocalStorage((storage) => storage.removeItem(name));
    };
  }

  /** Returns the changes that closed pages left unfinished. */
  unfinished(): readonly Change[] {
    const names = tryLocalStorage((storage) => Object.keys(storage)) ?? [];
    return names.flatMap((name) => {
      // Another page may have brought it to its end since.
      const text = name.startsWith(this.#prefix) && read(name);
      return text ? [JSON.parse(text) as Change] : [];
    });
  }

  #append(change: Change): readonly [string, string] {
    const key = "put" in change ? change.put.key : change.delete;
    const entry = [`${this.#prefix}${change.shelf} ${key}`, JSON.stringify(change)] as const;
    tryLocalStorage((storage) => storage.setItem(...entry));
    return entry;
  }
}

/** Only drafts and jobs are journaled; the rest can be fetched again. A job with files is skipped, because they would not fit. */
function isUserContent({ shelf }: Change, changes: readonly Change[]): boolean {
  const hasFiles = changes.some((change) => change.shelf === "files" && "put" in change);
  return shelf === "drafts" || (shelf === "jobs" && !hasFiles);
}

const read = (name: string) => tryLocalStorage((storage) => storage.getItem(name));

/** The journal is skipped where `localStorage` is missing or full. */
function tryLocalStorage<T>(run: (storage: Storage) => T): T | undefined {
  try {
    return run(localStorage);
  } catch {
    return undefined;
  }
}
