import type { Database } from "../database/database";
import type { Id, Message } from "../model/types";
import type { Place } from "./log";

/** The last messages of a channel, as they were when it was last looked at. */
export interface KeptHistory {
  readonly messages: readonly Message[];
  readonly hasOlder: boolean;
  readonly place: Place;
}

/** Where the last messages lie between visits. */
export interface HistoryKeep {
  get(channel: Id): Promise<KeptHistory | undefined>;
  put(channel: Id, history: KeptHistory): Promise<void>;
}

const mostChannels = 30;

export class DatabaseHistoryKeep implements HistoryKeep {
  readonly #database: Database;

  constructor(database: Database) {
    this.#database = database;
  }

  get(channel: Id): Promise<KeptHistory | undefined> {
    return this.#database.get("channels", channel);
  }

  async put(channel: Id, history: KeptHistory): Promise<void> {
    await this.#database.write([{ shelf: "channels", put: { key: channel, savedAt: Date.now(), ...history } }]);
  }

  /** Forgets the channels that were looked at longest ago. */
  async tidy(): Promise<void> {
    const kept = await this.#database.all<{ key: Id; savedAt: number }>("channels");
    const old = kept.sort((a, b) => b.savedAt - a.savedAt).slice(mostChannels);
    await this.#database.write(old.map(({ key }) => ({ shelf: "channels", delete: key })));
  }
}

export const forgetfulHistoryKeep: HistoryKeep = { get: async () => undefined, put: async () => {} };
