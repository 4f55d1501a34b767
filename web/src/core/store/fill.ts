import { onEach, subscribe } from "../event-bus";
import type { Channel, Id, Role } from "../model/types";
import { batch } from "../reactive";
import { advanceHead, advanceLastMessage, putChannel, putThread } from "./events";
import type { MemoryStore } from "./memory-store";

/** Fills missing rows from responses. A response may be older than the events before it, so it never replaces a row. */
export class Fill {
  readonly #store: MemoryStore;

  constructor(store: MemoryStore) {
    this.#store = store;
  }

  /** Fetches channels that no event brings, such as archived threads. If events have outdated one meanwhile, it asks again. */
  async channels<T>(request: () => Promise<T>, channelsOf: (response: T) => readonly Channel[]): Promise<T> {
    const user = this.#store.me.get()?.id;
    for (;;) {
      let isWhole = true;
      const response = await watching(request, (found, isOutdated) => {
        for (const channel of channelsOf(found)) if (!this.#addChannel(channel, isOutdated)) isWhole = false;
      });
      if (isWhole || this.#store.me.get()?.id !== user) return response;
    }
  }

  /** Fetches a channel, and keeps it if it is a thread. */
  async thread(request: () => Promise<Channel>): Promise<void> {
    await this.channels(request, (found) => (found.thread_metadata ? [found] : []));
  }

  /** Creates a channel, so that it can be opened before its event has come. */
  newChannel<T extends Channel>(request: () => Promise<T>): Promise<T> {
    return watching(request, (channel, isOutdated) => this.#addChannel(channel, isOutdated));
  }

  newRole<T extends Role>(guild: Id, request: () => Promise<T>): Promise<T> {
    return watching(request, (role, isOutdated) => {
      const roles = this.#store.roles(guild);
      if (!roles.peek(role.id) && !isOutdated(role.id, guild)) roles.put(role.id, role);
    });
  }

  /** Takes a fetched thread's count and last message. No event tells of them while the thread is not watched. */
  counts({ id, message_count, last_message_id, last_seq: seq = 0, epoch = 0 }: Channel): void {
    if (!this.#store.channels.peek(id)) return;
    if (message_count !== undefined) this.#store.threadSizes.put(id, message_count);
    advanceHead(this.#store, id, { seq, epoch });
    if (last_message_id) advanceLastMessage(this.#store, id, last_message_id);
  }

  /** Takes the id of a message that may be in a thread of which no event tells. An unknown thread is then fetched. */
  messageId(channel: Id, message: Id): void {
    const known = this.#store.channels.peek(channel);
    if (!known) this.#store.trackedThreads.put(channel, true);
    else if (known.thread_metadata && !known.member) advanceLastMessage(this.#store, channel, message);
  }

  /** Returns whether the store has the channel now. */
  #addChannel(channel: Channel, isOutdated: IsOutdated): boolean {
    if (this.#store.channels.peek(channel.id)) return true;
    if (isOutdated(channel.id, channel.parent_id, channel.guild_id)) return false;
    (channel.thread_metadata ? putThread : putChannel)(this.#store, channel);
    return true;
  }
}

/** Whether an event has named one of these since the request began, or events may have been missed. */
type IsOutdated = (...ids: (Id | null | undefined)[]) => boolean;

async function watching<T>(request: () => Promise<T>, take: (response: T, isOutdated: IsOutdated) => void): Promise<T> {
  const named = new Set<Id | null | undefined>();
  let isReset = false;
  const unsubscribe = subscribe({
    ...onEach(["READY", "LOGGED_OUT"], () => {
      isReset = true;
    }),
    // These remove rows.
    ...onEach(["GUILD_CREATE", "GUILD_DELETE", "CHANNEL_DELETE", "THREAD_DELETE"], ({ d }) => named.add(d.id)),
    GUILD_ROLE_DELETE: (d) => named.add(d.role_id),
    THREAD_LIST_SYNC: (d) => named.add(d.guild_id),
    // The store ignores these for a missing row.
    ...onEach(["THREAD_UPDATE", "THREAD_MEMBERS_UPDATE", "POST_STATE_UPDATE"], ({ d }) => named.add(d.id)),
    ...onEach(["CHANNEL_RECIPIENT_ADD", "CHANNEL_RECIPIENT_REMOVE"], ({ d }) => named.add(d.channel_id)),
  });
  try {
    const response = await request();
    batch(() => take(response, (...ids) => isReset || ids.some((id) => named.has(id))));
    return response;
  } finally {
    unsubscribe();
  }
}
