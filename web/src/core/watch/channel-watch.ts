// The client watches the channels on screen and, for 30 seconds, the last three that the user left. A hidden tab
// watches none. The last message id of any other guild channel is only a lower bound, so "Mark as read" acknowledges an
// id three seconds in the future, which the server lowers.

import { emit, type Handlers } from "../event-bus";
import type { Id } from "../model/types";
import { Cell, Computed } from "../reactive";
import type { MemoryStore } from "../store/memory-store";
import { type Subscription, WatchList } from "./watch-list";

/** The server's limits for op 102. */
const maxChannels = 100;
const minIntervalMs = 50;
/** Going back to one of the last channels needs no request. */
const maxRecent = 3;
const recentForMs = 30_000;

interface View {
  readonly channel: Id;
  readonly isOpen: boolean;
}

/** Keeps the session's `WatchList` equal to what is on screen. */
export class ChannelWatch {
  /** The channels that the server has confirmed. */
  readonly channels = new Cell<readonly Id[]>([]);
  readonly isHidden = new Cell(false);
  readonly #list = new WatchList();
  readonly #views = new Cell<readonly View[]>([]);
  readonly #recent = new Cell<readonly View[]>([]);
  readonly #wanted = new Computed(() => this.#choose());
  readonly #store: MemoryStore;
  readonly #send: (request: object) => void;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(store: MemoryStore, send: (request: object) => void) {
    this.#store = store;
    this.#send = send;
    this.#wanted.subscribe(() => this.#schedule(0));
  }

  /**
   * Watches a channel while the tab is visible, until the returned function is called. Views use `useWatch` (features/message-card).
   * `isOpen`: its messages are read, not just previewed. Such a channel comes first, and stays watched for a while.
   */
  add(channel: Id, isOpen = false): () => void {
    const view = { channel, isOpen };
    const without = (views: readonly View[]) => views.filter((one) => one !== view);
    this.#views.update((views) => [...views, view]);
    return () => {
      this.#views.update(without);
      if (!isOpen) return;
      this.#recent.update((views) => [view, ...views.filter((one) => one.channel !== channel)].slice(0, maxRecent));
      setTimeout(() => this.#recent.update(without), recentForMs);
    };
  }

  subscription(channel: Id): Subscription | undefined {
    return this.#list.subscription(channel, !this.#store.channels.peek(channel)?.guild_id);
  }

  /** The channel whose messages are on screen, unless there are several. */
  get open(): Id | undefined {
    const [first, second] = new Set(this.#views.get().flatMap(({ channel, isOpen }) => (isOpen ? channel : [])));
    return second || this.isHidden.get() ? undefined : first;
  }

  /** Returns the list for IDENTIFY. */
  identify(): readonly Id[] {
    const channels = this.#wanted.get();
    this.#list.identify(channels);
    return channels;
  }

  readonly on: Handlers = {
    READY: () => {
      this.#list.ready();
      this.#onListChanged();
    },
    RESUMED: () => {
      this.#list.resumed();
      this.#onListChanged();
    },
    WATCH_ACK: (ack) => this.#onListChanged(this.#list.acknowledge(ack)),
    // Pins, previews and a thread's count may show what was never stored, and are fetched anew as after a pause.
    CHANNEL_ROLLBACK: ({ channel_id }) => emit("CHANNEL_WATCHED", channel_id),
  };

  #onListChanged(added: readonly Id[] = []): void {
    const wasEmpty = this.channels.get().length === 0;
    this.channels.set(this.#list.channels);
    for (const channel of added) emit("CHANNEL_WATCHED", channel);
    if (wasEmpty && added.length > 0) emit("WATCH_RESUMED");
    this.#schedule(0);
  }

  /** A channel that leaves the store leaves the list, so it is caught up when access returns. */
  #choose(): Id[] {
    if (this.isHidden.get()) return [];
    const views = this.#views.get();
    const all = [...views.filter(({ isOpen }) => isOpen), ...views, ...this.#recent.get()];
    return [...new Set(all.map(({ channel }) => channel))]
      .filter((id) => this.#store.channels.get(id)?.guild_id)
      .slice(0, maxChannels);
  }

  #schedule(delayMs: number): void {
    if (this.#timer !== undefined) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      const request = this.#list.change(this.#wanted.get());
      if (!request) return;
      this.channels.set(this.#list.channels);
      this.#send(request);
      this.#schedule(minIntervalMs);
    }, delayMs);
  }
}
