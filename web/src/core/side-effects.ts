import type { Api } from "./api/api";
import type { Id, Message, Receipt } from "./model/types";
import { isByWebhook } from "./model/types";
import { together } from "./reactive";
import { learn, putReceipt, stopTyping } from "./store/events";
import type { Memory } from "./store/memory-store";
import type { MissingMembers } from "./store/missing-members";

const typingTime = 10_000;

/** The extra actions and requests that an event or newly loaded messages call for. */
export class FollowUps {
  readonly #api: Api;
  readonly #store: Memory;
  readonly #missing: MissingMembers;
  /** When each who writes counts as having stopped. */
  readonly #typing = new Map<string, ReturnType<typeof setTimeout>>();

  constructor(api: Api, store: Memory, missing: MissingMembers) {
    this.#api = api;
    this.#store = store;
    this.#missing = missing;
  }

  /** People come with their messages; who they are in the guild has to be asked for in a large one. */
  meet(channel: Id, messages: readonly Message[]): void {
    const people = messages.filter((message) => !isByWebhook(message)).map(({ author }) => author);
    together(() => {
      for (const user of [...people, ...messages.flatMap(({ mentions }) => mentions)]) {
        // Messages kept from an earlier visit may carry an old name.
        if (!this.#store.users.peek(user.id)) learn(this.#store, user);
      }
    });
    const guild = this.#store.channels.peek(channel)?.guild_id;
    if (guild) this.#missing.need(guild, new Set(people.map(({ id }) => id)));
  }

  /** How far the others of a direct message have read; what comes later, events tell. */
  async readReceipts(channel: Id): Promise<void> {
    const place = this.#store.channels.peek(channel);
    if (!place || place.guild_id) return;
    const receipts = await this.#api.get<Receipt[]>(`/channels/${channel}/receipts`).catch(() => []);
    together(() => {
      for (const receipt of receipts) putReceipt(this.#store, channel, receipt);
    });
  }

  /** The last message of a channel is gone. What is unread has to be there, so it is looked up which one is the last. */
  async findLast(channel: Id, gone: readonly Id[]): Promise<void> {
    const head = this.#store.heads.peek(channel);
    if (!head?.last || !gone.includes(head.last) || !this.#store.unread({ channel }).unread) return;
    const page = await this.#api.get<Message[]>(`/channels/${channel}/messages`, { limit: 1 }).catch(() => undefined);
    if (!page) return;
    const last = page[0]?.id ?? null;
    this.#store.heads.change(channel, (now) => (now.last === head.last ? { ...now, last } : undefined));
  }

  /** Somebody writes; each word of it counts for some seconds. */
  typing(channel: Id, user: Id): void {
    const key = `${channel} ${user}`;
    clearTimeout(this.#typing.get(key));
    const end = () => {
      this.#typing.delete(key);
      stopTyping(this.#store, channel, user);
    };
    this.#typing.set(key, setTimeout(end, typingTime));
  }
}
