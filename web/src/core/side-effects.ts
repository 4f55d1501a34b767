import type { Api } from "./api/api";
import type { Id, Message } from "./model/types";
import { isByWebhook } from "./model/types";
import { batch } from "./reactive";
import { putReceipt, putUser, stopTyping } from "./store/events";
import type { MemoryStore } from "./store/memory-store";
import type { MissingMembers } from "./store/missing-members";

const typingTimeoutMs = 10_000;

/** The requests and timers that follow from an event or from newly loaded messages. */
export class SideEffects {
  readonly #api: Api;
  readonly #store: MemoryStore;
  readonly #missing: MissingMembers;
  /** When each who writes counts as having stopped. */
  readonly #typing = new Map<string, ReturnType<typeof setTimeout>>();

  constructor(api: Api, store: MemoryStore, missing: MissingMembers) {
    this.#api = api;
    this.#store = store;
    this.#missing = missing;
  }

  /** Adds the authors to the store, and requests their member records in a large guild. */
  loadAuthors(channel: Id, messages: readonly Message[]): void {
    const people = messages.filter((message) => !isByWebhook(message)).map(({ author }) => author);
    batch(() => {
      for (const user of [...people, ...messages.flatMap(({ mentions }) => mentions)]) {
        // Messages kept from an earlier visit may carry an old name.
        if (!this.#store.users.peek(user.id)) putUser(this.#store, user);
      }
    });
    const guild = this.#store.channels.peek(channel)?.guild_id;
    if (guild) this.#missing.need(guild, new Set(people.map(({ id }) => id)));
  }

  /** Requests the authors and the people in voice of a large guild that is watched again: their names and roles may have changed. */
  refreshMembers(watched: readonly Id[], messagesOf: (channel: Id) => readonly Message[]): void {
    const guilds = watched.map((channel) => this.#store.channels.peek(channel)?.guild_id);
    this.#missing.keepOnly(guilds);
    for (const channel of watched) this.loadAuthors(channel, messagesOf(channel));
    for (const { guild_id, user_id } of this.#store.voiceStates.values()) {
      if (guild_id && guilds.includes(guild_id)) this.#missing.need(guild_id, [user_id]);
    }
  }

  /** Fetches a direct channel's read receipts. Events keep them current. */
  async loadReceipts(channel: Id): Promise<void> {
    const place = this.#store.channels.peek(channel);
    if (!place || place.guild_id) return;
    const table = this.#store.receipts(channel);
    const known = [...table.entries()];
    const receipts = await this.#api.get(`/channels/${channel}/receipts`).catch(() => undefined);
    if (!receipts) return;
    batch(() => {
      // Whoever turns receipts off withdraws theirs, and no event says so.
      for (const [user] of known) if (!receipts.some(({ user_id }) => user_id === user)) table.delete(user);
      for (const receipt of receipts) putReceipt(this.#store, channel, receipt);
    });
  }

  /** Somebody writes; each word of it counts for some seconds. */
  typing(channel: Id, user: Id): void {
    const key = `${channel} ${user}`;
    clearTimeout(this.#typing.get(key));
    const end = () => {
      this.#typing.delete(key);
      stopTyping(this.#store, channel, user);
    };
    this.#typing.set(key, setTimeout(end, typingTimeoutMs));
  }
}
