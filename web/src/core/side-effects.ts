import type { Api, ApiError } from "./api/api";
import type { Id, Message } from "./model/types";
import { isByWebhook } from "./model/types";
import { batch } from "./reactive";
import { putReceipt, putUser, stopTyping } from "./store/events";
import type { MemoryStore } from "./store/memory-store";
import type { MissingMembers } from "./store/missing-members";

const typingTimeoutMs = 10_000;
const retryMs = 5000;

/** The requests and timers that follow from an event or from newly loaded messages. */
export class SideEffects {
  readonly #api: Api;
  readonly #store: MemoryStore;
  readonly #missing: MissingMembers;
  /** When each who writes counts as having stopped. */
  readonly #typing = new Map<string, ReturnType<typeof setTimeout>>();
  /** The channels whose receipts were asked for, each with its request while that is under way. */
  readonly #receipts = new Map<Id, Promise<unknown> | null>();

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
    const request = this.#api.get(`/channels/${channel}/receipts`).catch((error: ApiError) => error);
    this.#receipts.set(channel, request);
    const result = await request;
    const isLatest = () => this.#receipts.get(channel) === request;
    if (!Array.isArray(result)) {
      if (result.status === 0 || result.status >= 429)
        setTimeout(() => isLatest() && this.loadReceipts(channel), retryMs);
    } else if (isLatest()) {
      this.#receipts.set(channel, null);
      batch(() => {
        this.#store.receipts(channel).clear();
        for (const receipt of result) putReceipt(this.#store, channel, receipt);
      });
    }
  }

  /** Fetches the receipts again that an event has hidden or revealed, or that a response under way may lack. */
  refreshReceipts(t: string, d: { channel_id?: Id }): void {
    for (const [channel, request] of this.#receipts) {
      const isOutdated = d.channel_id === channel && (request || t === "READ_RECEIPTS_UPDATE");
      if (isOutdated || "read_receipts" in d) void this.loadReceipts(channel);
    }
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
