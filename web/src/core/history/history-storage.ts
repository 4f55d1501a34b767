import type { Database } from "../database/database";
import type { Id, Message } from "../model/types";
import type { LogPosition } from "./log";

/** A channel's last messages, as saved in IndexedDB. The field names must stay. */
export interface CachedHistory {
  readonly messages: readonly Message[];
  readonly hasOlder: boolean;
  readonly place: LogPosition;
  /** Missing for a DM, and in older records. */
  readonly guild?: Id | undefined;
}

/** The cache of messages between visits. */
export interface HistoryStorage {
  get(channel: Id): Promise<CachedHistory | undefined>;
  put(channel: Id, history: CachedHistory): Promise<void>;
  channels(): Promise<Id[]>;
  delete(channel: Id): Promise<void>;
}

const maxChannels = 30;

export class DatabaseHistoryStorage implements HistoryStorage {
  readonly #database: Database;

  constructor(database: Database) {
    this.#database = database;
  }

  get(channel: Id): Promise<CachedHistory | undefined> {
    return this.#database.get("channels", channel);
  }

  async put(channel: Id, history: CachedHistory): Promise<void> {
    await this.#database.write([{ shelf: "channels", put: { key: channel, savedAt: Date.now(), ...history } }]);
  }

  channels(): Promise<Id[]> {
    return this.#database.keys("channels");
  }

  delete(channel: Id): Promise<void> {
    return this.#database.write([{ shelf: "channels", delete: channel }]);
  }

  /** Deletes the least recently saved channels. */
  async prune(): Promise<void> {
    const cached = await this.#database.all<{ key: Id; savedAt: number }>("channels");
    const old = cached.sort((a, b) => b.savedAt - a.savedAt).slice(maxChannels);
    await this.#database.write(old.map(({ key }) => ({ shelf: "channels", delete: key })));
  }
}

export const noopHistoryStorage: HistoryStorage = {
  get: async () => undefined,
  put: async () => {},
  channels: async () => [],
  delete: async () => {},
};
