// The message field keeps chosen mentions as ranges, and drafts store them as they are sent, such as `<@1>`.

import type { Database } from "../database/database";
import type { Id } from "../model/types";
import { fileOf, readStoredFile, storeFiles } from "./file-memory";
import type { Draft, DraftFile } from "./outbox";
import { newKey, type StoredFile } from "./queue";

export interface DraftStorage {
  all(): Promise<[Id, Draft][]>;
  get(channel: Id): Promise<Draft | undefined>;
  /** Keeps a channel's draft, or forgets it. */
  put(channel: Id, draft: Draft | undefined): Promise<void>;
}

type StoredDraft = Omit<Draft, "files"> & { readonly key: Id; readonly files: readonly StoredFile[] };

/** Files are written once, when they are added, although the text is saved on every change. */
export class DatabaseDraftStorage implements DraftStorage {
  readonly #database: Database;
  readonly #keys = new WeakMap<File, string>();
  /** The files that are written down for each channel. */
  readonly #written = new Map<Id, ReadonlyMap<string, File>>();
  /** The last draft that each channel was given. */
  readonly #latest = new Map<Id, object>();

  constructor(database: Database) {
    this.#database = database;
  }

  async all(): Promise<[Id, Draft][]> {
    const drafts = await this.#database.all<StoredDraft>("drafts");
    return Promise.all(drafts.map(async (stored): Promise<[Id, Draft]> => [stored.key, await this.#read(stored)]));
  }

  async get(channel: Id): Promise<Draft | undefined> {
    const stored = await this.#database.get<StoredDraft>("drafts", channel);
    if (!stored) this.#written.delete(channel);
    return stored && this.#read(stored);
  }

  async put(channel: Id, draft: Draft | undefined): Promise<void> {
    const token = {};
    this.#latest.set(channel, token);
    const written = this.#written.get(channel) ?? new Map<string, File>();
    const files = (draft?.files ?? []).map(({ file, ...more }) => ({ file, more, key: this.#keyOf(file) }));
    const present = new Map(files.map(({ key, file }) => [key, file]));
    const added = [...present].filter(([key]) => !written.has(key));
    await storeFiles(added, async (puts) => {
      // Reading a file takes a moment: a draft that was sent meanwhile must not come back.
      if (this.#latest.get(channel) !== token) return;
      this.#written.set(channel, present);
      const metadata = files.map(({ key, more, file: { name, size, type } }) => ({ key, name, size, type, ...more }));
      await this.#database.write([
        ...puts,
        ...[...written.keys()]
          .filter((key) => !present.has(key))
          .map((key) => ({ shelf: "files" as const, delete: key })),
        draft
          ? { shelf: "drafts", put: { ...draft, key: channel, files: metadata } }
          : { shelf: "drafts", delete: channel },
      ]);
    });
  }

  #keyOf(file: File): string {
    const key = this.#keys.get(file) ?? newKey();
    this.#keys.set(file, key);
    return key;
  }

  /** Files that are known already are not read again: another tab's typing would have that done twice a second. */
  async #read({ key: channel, files: metadata, ...draft }: StoredDraft): Promise<Draft> {
    const written = new Map<string, File>();
    const files: DraftFile[] = [];
    for (const { key, name, type, size, ...about } of metadata) {
      let file = this.#written.get(channel)?.get(key);
      if (!file) {
        const stored = await readStoredFile(this.#database, key);
        if (!stored) continue;
        file = fileOf(stored, name, type);
      }
      this.#keys.set(file, key);
      written.set(key, file);
      files.push({ file, ...about });
    }
    this.#written.set(channel, written);
    return { ...draft, files };
  }
}

export const noopDraftStorage: DraftStorage = { all: async () => [], get: async () => undefined, put: async () => {} };
