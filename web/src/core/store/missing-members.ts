import { wait } from "../api/rate-limit";
import type { Id } from "../model/types";
import type { MemoryStore } from "./memory-store";

const batchDelayMs = 50;
const batchSize = 100;
/** The gateway takes 120 payloads a minute. */
const refreshPauseMs = 1000;

/** Asks for the members of large guilds whose messages are read: their names and colours in the guild came with nothing else. */
export class MissingMembers {
  readonly #store: MemoryStore;
  readonly #request: (guild: Id, users: Id[]) => Promise<void>;
  /** The ids requested so far, by guild, so that each is requested only once while the guild is watched. */
  readonly #requested = new Map<Id, Set<Id>>();
  readonly #queued = new Map<Id, Set<Id>>();
  /** The guilds that are being refreshed. True if many members have changed since the refresh listed those of the store. */
  readonly #changed = new Map<Id, boolean>();
  /** The ids that a refresh is asking for. */
  refreshing: Id[] = [];

  constructor(store: MemoryStore, request: (guild: Id, users: Id[]) => Promise<void>) {
    this.#store = store;
    this.#request = request;
  }

  need(guild: Id, users: Iterable<Id>): void {
    const requested = this.#requested.get(guild) ?? new Set();
    this.#requested.set(guild, requested);
    const queued = this.#queued.get(guild) ?? new Set();
    const isLarge = this.#store.guilds.peek(guild)?.large;
    for (const user of users) {
      if (requested.has(user) || (!isLarge && this.#store.members(guild).peek(user))) continue;
      requested.add(user);
      queued.add(user);
    }
    if (queued.size === 0 || this.#queued.has(guild)) return;
    this.#queued.set(guild, queued);
    setTimeout(() => this.#send(guild), batchDelayMs);
  }

  /** Requests the members that the store holds of a watched guild again, a batch at a time. */
  async refresh(guild: Id): Promise<void> {
    if (!this.#requested.has(guild)) return;
    const isRunning = this.#changed.has(guild);
    this.#changed.set(guild, true);
    if (isRunning) return;
    const outdated = new Set<Id>();
    while (this.#changed.get(guild) || outdated.size > 0) {
      // All clients get the event at the same moment. Older responses arrive meanwhile, so the members are listed afterwards.
      await wait(refreshPauseMs * (1 + Math.random()));
      if (this.#changed.get(guild)) for (const [user] of this.#store.members(guild).entries()) outdated.add(user);
      this.#changed.set(guild, false);
      outdated.delete(this.#store.me.get()?.id ?? "");
      if (outdated.size === 0 || !this.#store.guilds.peek(guild)) break;
      const some = [...outdated].slice(0, batchSize);
      for (const user of some) outdated.delete(user);
      this.refreshing = some;
      await this.#request(guild, some).catch(() => {
        for (const user of some) outdated.add(user);
      });
      this.refreshing = [];
    }
    this.#changed.delete(guild);
  }

  /** Changes of a large guild's members arrive only while it is watched. Those of the other guilds have to be requested again. */
  keepOnly(guilds: readonly (Id | undefined)[]): void {
    for (const guild of this.#requested.keys()) if (!guilds.includes(guild)) this.#requested.delete(guild);
  }

  clear(): void {
    this.#requested.clear();
    this.#queued.clear();
  }

  #send(guild: Id): void {
    const users = [...(this.#queued.get(guild) ?? [])];
    this.#queued.delete(guild);
    for (let index = 0; index < users.length; index += batchSize) {
      const some = users.slice(index, index + batchSize);
      this.#request(guild, some).catch(() => {
        for (const user of some) this.#requested.get(guild)?.delete(user);
      });
    }
  }
}
