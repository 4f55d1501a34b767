import type { Api, ApiError } from "./api/api";
import { wait } from "./api/rate-limit";
import type { Handlers } from "./event-bus";
import { peopleOf } from "./history/people";
import type { Id, Message } from "./model/types";
import { isByWebhook } from "./model/types";
import { batch } from "./reactive";
import { putReceipt, putUser, stopTyping } from "./store/events";
import type { MemoryStore } from "./store/memory-store";
import type { MissingMembers } from "./store/missing-members";

const typingTimeoutMs = 10_000;
const retryMs = 5000;

const isTransient = ({ status }: ApiError) => status === 0 || status >= 429;

/** The requests and timers that follow from an event or from newly loaded messages. */
export class SideEffects {
  readonly #api: Api;
  readonly #store: MemoryStore;
  readonly #missing: MissingMembers;
  /** When each who writes counts as having stopped. */
  readonly #typing = new Map<string, ReturnType<typeof setTimeout>>();
  /** The channels whose receipts were asked for, each with its request while that is under way. */
  readonly #receipts = new Map<Id, Promise<unknown> | null>();
  readonly #toConfirm = new Set<Id>();

  constructor(api: Api, store: MemoryStore, missing: MissingMembers) {
    this.#api = api;
    this.#store = store;
    this.#missing = missing;
  }

  /**
   * Adds the people of messages to the store, and requests the authors' member records in a large guild. Unless the messages have
   * just come from the server (`areFresh`), it is asked about everybody whom they alone tell of.
   */
  loadAuthors(channel: Id, messages: readonly Message[], areFresh = false): void {
    const { users, unconfirmedUsers } = this.#store;
    const people = messages.flatMap(peopleOf);
    batch(() => {
      // The newest copy counts.
      for (const user of people.reverse()) {
        if (users.peek(user.id) && !(areFresh && unconfirmedUsers.has(user.id))) continue;
        putUser(this.#store, user);
        if (!areFresh) unconfirmedUsers.add(user.id);
      }
    });
    const unconfirmed = people.map(({ id }) => id).filter((id) => unconfirmedUsers.has(id));
    const authors = messages.filter((message) => !isByWebhook(message)).map(({ author }) => author.id);
    const guild = this.#store.channels.peek(channel)?.guild_id;
    if (guild) this.#missing.need(guild, new Set([...authors, ...unconfirmed]));
    else this.confirmUsers(unconfirmed);
  }

  /** Fetches the unconfirmed ones of these users, of whom no member record can tell. They may have deleted their accounts. */
  confirmUsers(ids: readonly Id[]): void {
    const isIdle = this.#toConfirm.size === 0;
    for (const id of ids) if (this.#store.unconfirmedUsers.has(id)) this.#toConfirm.add(id);
    if (isIdle) void this.#fetchUsers();
  }

  /** One at a time, because after a raid they may be many. */
  async #fetchUsers(): Promise<void> {
    for (const id of this.#toConfirm) {
      while (this.#store.unconfirmedUsers.has(id)) {
        try {
          const user = await this.#api.get(`/users/${id}`);
          if (this.#store.unconfirmedUsers.has(id)) putUser(this.#store, user);
        } catch (error) {
          if (isTransient(error as ApiError)) await wait(retryMs);
          else this.#store.unconfirmedUsers.delete(id);
        }
      }
      this.#toConfirm.delete(id);
    }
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
      if (isTransient(result)) setTimeout(() => isLatest() && this.loadReceipts(channel), retryMs);
    } else if (isLatest()) {
      this.#receipts.set(channel, null);
      batch(() => {
        this.#store.receipts(channel).clear();
        for (const receipt of result) putReceipt(this.#store, channel, receipt);
      });
    }
  }

  readonly on: Handlers = {
    // A response under way may lack the receipt. The next two events hide or reveal receipts.
    READ_RECEIPT: ({ channel_id }) => this.#receipts.get(channel_id) && this.loadReceipts(channel_id),
    READ_RECEIPTS_UPDATE: ({ channel_id }) => this.#receipts.has(channel_id) && this.loadReceipts(channel_id),
    USER_SETTINGS_UPDATE: (d) => {
      if ("read_receipts" in d) for (const channel of this.#receipts.keys()) void this.loadReceipts(channel);
    },
    // Those whom a refresh finds gone were removed, perhaps by the hundred. A deleted account has events of its own.
    GUILD_MEMBERS_CHUNK: ({ not_found = [] }) =>
      this.confirmUsers(not_found.filter((id) => !this.#missing.refreshing.includes(id))),
    GUILD_MEMBERS_REFRESH: ({ guild_id }) => this.#missing.refresh(guild_id),
    PRESENCE_UPDATE: ({ guild_id, user, status }) => {
      // Somebody who comes online in a large guild may not be known yet.
      if (guild_id && status !== "offline" && !this.#store.members(guild_id).peek(user.id))
        this.#missing.need(guild_id, [user.id]);
    },
    TYPING_START: ({ channel_id, user_id }) => this.typing(channel_id, user_id),
  };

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
