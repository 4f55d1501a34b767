import type { Database } from "../database/database";
import type { Id } from "../model/types";
import { type Held, type HeldParts, type PartKind, partKinds } from "./parts";

const keyOf = (kind: PartKind) => `parts ${kind}`;

/** Keeps `HeldParts` in IndexedDB for the next page. The last tab to write wins, and a failure only costs bytes. */
export class StoredParts {
  readonly #parts: HeldParts;
  readonly #exists: (id: Id) => unknown;
  readonly #saved = new WeakSet<Held>();
  #database: Database | undefined;
  #isChecking = false;

  /** @param exists whether the person still has a guild or channel. */
  constructor(parts: HeldParts, exists: (id: Id) => unknown) {
    this.#parts = parts;
    this.#exists = exists;
  }

  async open(database: Database): Promise<void> {
    this.#database = database;
    for (const [kind, held] of await this.#read()) {
      if (!held || database !== this.#database || this.#parts.byKind.has(kind)) continue;
      this.#parts.byKind.set(kind, held);
      this.#saved.add(held);
    }
  }

  save(): void {
    for (const [kind, held] of this.#parts.byKind) {
      if (!this.#database || this.#saved.has(held) || held.parts.length === 0) continue;
      this.#saved.add(held);
      this.#database.write([{ shelf: "state", put: { ...held, key: keyOf(kind) } }]).catch(() => {});
    }
  }

  close(): void {
    this.#database = undefined;
  }

  /** What is stored may be from a tab that has closed since, so it is checked by itself. */
  async deleteLost(): Promise<void> {
    const isLost = ({ ids }: Held) => !ids.every(this.#exists);
    this.#parts.forget(isLost);
    if (this.#isChecking) return;
    this.#isChecking = true;
    const stored = await this.#read();
    this.#isChecking = false;
    const lost = stored.filter(([, held]) => held && isLost(held));
    this.#database?.write(lost.map(([kind]) => ({ shelf: "state", delete: keyOf(kind) }))).catch(() => {});
  }

  #read(): Promise<(readonly [PartKind, Held | undefined])[]> {
    const read = (kind: PartKind) => this.#database?.get<Held>("state", keyOf(kind)).catch(() => undefined);
    return Promise.all(partKinds.map(async (kind) => [kind, await read(kind)] as const));
  }
}
