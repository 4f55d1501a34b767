import type { Id } from "../model/types";
import type { Memory } from "./memory-store";

const pause = 50;
/** So many people one question names. */
const most = 100;

/** Asks for the members of large guilds whose messages are read: their names and colours in the guild came with nothing else. */
export class MissingMembers {
  readonly #store: Memory;
  readonly #ask: (guild: Id, users: Id[]) => Promise<void>;
  /** By guild, so that nobody is asked for twice who is not there any more. */
  readonly #asked = new Map<Id, Set<Id>>();
  readonly #due = new Map<Id, Set<Id>>();

  constructor(store: Memory, ask: (guild: Id, users: Id[]) => Promise<void>) {
    this.#store = store;
    this.#ask = ask;
  }

  need(guild: Id, users: Iterable<Id>): void {
    const asked = this.#asked.get(guild) ?? new Set();
    this.#asked.set(guild, asked);
    const due = this.#due.get(guild) ?? new Set();
    for (const user of users) {
      if (asked.has(user) || this.#store.members(guild).peek(user)) continue;
      asked.add(user);
      due.add(user);
    }
    if (due.size === 0 || this.#due.has(guild)) return;
    this.#due.set(guild, due);
    setTimeout(() => this.#send(guild), pause);
  }

  clear(): void {
    this.#asked.clear();
    this.#due.clear();
  }

  #send(guild: Id): void {
    const users = [...(this.#due.get(guild) ?? [])];
    this.#due.delete(guild);
    for (let index = 0; index < users.length; index += most) {
      const some = users.slice(index, index + most);
      this.#ask(guild, some).catch(() => {
        for (const user of some) this.#asked.get(guild)?.delete(user);
      });
    }
  }
}
