// Only posts near the viewport are watched, so the first page is fetched again when the reader returns to the top. A
// search ends after 10,000 hits.

import { subscribe } from "../../core/event-bus";
import { isPinned } from "../../core/model/forum";
import { isAfter } from "../../core/model/ids";
import type { Channel, Id } from "../../core/model/types";
import { onPermissionChange } from "../../core/permission-changes";
import { Cell, Computed, shallowEqual } from "../../core/reactive";
import { client } from "../../core/start";
import { arrange, type Filter, matches, queryOf } from "./filter";
import type { FirstMessages } from "./first-messages";
import { fetchPosts, type Page } from "./requests";

/** The server gives no hits of a search beyond this one. */
const maxOffset = 9975;
/** Events tell of only the first unread reply in a post off screen, so the order may be wrong after this long. */
const staleAfterMs = 10_000;

interface Loaded {
  /** The key of the last post that was loaded. Undefined at the end of the forum. */
  readonly boundary: Id | undefined;
  /** The posts that a search has found, best first. */
  readonly hits: readonly Id[];
  readonly hasMore: boolean;
  /** The search may have missed posts. */
  readonly isIndexing: boolean;
}

/**
 * The posts of a forum that pass a filter. Pages are loaded into the store, and the list is computed from there, so events move, add and
 * remove posts without a request.
 */
export class PostList {
  readonly filter: Filter;
  readonly request = new Cell<{ isLoading: boolean; error?: unknown }>({ isLoading: true });
  /** Undefined until the first page has come. */
  readonly loaded = new Cell<Loaded | undefined>(undefined);
  /** Where the reader was, for coming back from a post. */
  scrollTop = 0;

  readonly #forum: Id;
  readonly #firstMessages: FirstMessages;
  readonly #live = new Computed(() => this.#arrange(), shallowEqual);
  /** The order that stays while the reader has scrolled down. */
  readonly #held = new Cell<readonly Id[] | undefined>(undefined);
  /** The highest key of the first page, when that was last fetched. */
  #newest: Id | undefined;
  #refreshedAt = 0;
  #abort: AbortController | undefined;

  readonly posts = new Computed(() => {
    const live = this.#live.get();
    const present = new Set(live);
    return this.#held.get()?.filter((id) => present.has(id)) ?? live;
  }, shallowEqual);

  /** How many posts have come while the order was held. */
  readonly waiting = new Computed(() => this.#live.get().length - this.posts.get().length);

  constructor(forum: Id, filter: Filter, firstMessages: FirstMessages) {
    this.#forum = forum;
    this.filter = filter;
    this.#firstMessages = firstMessages;
  }

  /** Loads the list and keeps it current, until the returned function is called. */
  open(): () => void {
    // After these events the store lacks archived posts.
    const reload = () => {
      this.loaded.set(undefined);
      this.#held.set(undefined);
      this.#loadFirst();
    };
    const onFocus = () => this.#refreshIfStale();
    addEventListener("focus", onFocus);
    const guild = client.store.channels.peek(this.#forum)?.guild_id ?? "";
    const retryIfFailed = () => this.request.get().error && this.retry();
    const stopRetrying = onPermissionChange(guild, client.store.me.get()?.id, retryIfFailed);
    const unsubscribe = subscribe({
      READY: reload,
      GUILD_CREATE: ({ id }: { id: Id }) => id === guild && reload(),
      CHANNEL_CREATE: ({ id }) => id === this.#forum && reload(),
      RESUMED: retryIfFailed,
      WATCH_RESUMED: () => this.request.get().isLoading || this.#refresh(),
    });
    this.#refresh();
    return () => {
      removeEventListener("focus", onFocus);
      unsubscribe();
      stopRetrying();
      this.#abort?.abort();
      this.request.set({ isLoading: false });
    };
  }

  /** Keeps posts from moving under somebody who has scrolled down, or lets them. */
  hold(isHeld: boolean): void {
    this.#held.set(isHeld ? (this.#held.get() ?? this.#live.get()) : undefined);
    if (!isHeld) this.#refreshIfStale();
  }

  loadMore(): void {
    const { isLoading, error } = this.request.get();
    if (!isLoading && !error) this.#loadNext();
  }

  retry(): void {
    if (this.loaded.get()?.hasMore) this.#loadNext();
    else this.#loadFirst();
  }

  #refreshIfStale(): void {
    if (!this.request.get().isLoading && Date.now() - this.#refreshedAt > staleAfterMs) this.#refresh();
  }

  /** A search is not repeated: its hits would change under the reader. */
  #refresh(): void {
    if (!this.filter.text || !this.loaded.get()) this.#loadFirst();
  }

  #loadFirst(): void {
    this.#refreshedAt = Date.now();
    void this.#load({}, (page) => {
      const keys = this.#keysOf(page);
      // The later pages stay, unless so much is new that a gap could lie before them.
      const hasGap = page.has_more && isAfter(keys.at(-1), this.#newest);
      if (!this.loaded.get() || hasGap || !page.has_more) this.#append([], page);
      this.#newest = keys[0];
    });
  }

  #loadNext(): void {
    const { boundary, hits = [], hasMore } = this.loaded.get() ?? {};
    if (!hasMore) return;
    void this.#load(this.filter.text ? { offset: hits.length } : { before: boundary }, (page) => {
      this.#append(hits, page);
      const ids = page.threads.map(({ id }) => id);
      this.#held.update((held) => held && [...new Set([...held, ...ids])]);
    });
  }

  async #load(query: object, take: (page: Page) => void): Promise<void> {
    this.#abort?.abort();
    this.#abort = new AbortController();
    const { signal } = this.#abort;
    this.request.set({ isLoading: true });
    try {
      const page = await fetchPosts(this.#forum, { ...queryOf(this.filter), ...query }, signal);
      if (signal.aborted) return;
      this.#firstMessages.add(page);
      take(page);
      this.request.set({ isLoading: false });
    } catch (error) {
      if (!signal.aborted) this.request.set({ isLoading: false, error });
    }
  }

  #append(earlier: readonly Id[], page: Page): void {
    const hits = this.filter.text ? [...earlier, ...page.threads.map(({ id }) => id)] : [];
    const hasMore = page.has_more && hits.length <= maxOffset;
    const isIndexing = page.doing_deep_historical_index === true;
    this.loaded.set({ hits, hasMore, isIndexing, boundary: hasMore ? this.#keysOf(page).at(-1) : undefined });
  }

  /** The sort keys of a page as the server saw them. */
  #keysOf({ threads }: Page): Id[] {
    return threads.filter((post) => !isPinned(post)).map((post) => this.#keyOf(post, post.last_message_id));
  }

  #keyOf({ id }: Channel, lastMessage: Id | null | undefined): Id {
    return (!this.filter.byCreation && lastMessage) || id;
  }

  #arrange(): readonly Id[] {
    const { store } = client;
    const loaded = this.loaded.get();
    // Without a connection, the posts that are known are better than none.
    if (!loaded && !this.request.get().error) return [];
    const passes = (post: Channel | undefined) => post !== undefined && matches(post, this.filter);
    if (this.filter.text) return [...new Set(loaded?.hits)].filter((id) => passes(store.channels.get(id)));
    const keyOf = (post: Channel) => this.#keyOf(post, store.lastMessage(post.id));
    return arrange(store.threadsOf(this.#forum).filter(passes), keyOf, loaded?.boundary);
  }
}
