import type { Id, Message } from "../../core/model/types";
import { Cell } from "../../core/reactive";

export interface Page {
  readonly messages: readonly Message[];
  /** The `before` of the next page, if there is one. */
  readonly next: string | undefined;
}

export interface ListState extends Page {
  readonly isLoading: boolean;
  readonly error?: unknown;
}

export type FetchPage = (before: string | undefined, signal: AbortSignal) => Promise<Page>;

/** The loaded pages of mentions or bookmarks. It is never cached, so it cannot show what was deleted or closed in the meantime. */
export class MessageList {
  readonly state = new Cell<ListState>({ messages: [], next: undefined, isLoading: true });
  readonly #fetch: FetchPage;
  #request: AbortController | undefined;
  /** Removed since the running request began, whose response may still have them. */
  readonly #removed = new Set<Id>();

  constructor(fetch: FetchPage) {
    this.#fetch = fetch;
  }

  /** Fetches as many messages as it has, or the first page. */
  refresh(): Promise<void> {
    return this.#load([], undefined, this.state.get().messages.length);
  }

  loadMore(): Promise<void> {
    const { messages, next, isLoading } = this.state.get();
    return isLoading ? Promise.resolve() : this.#load(messages, next, 0);
  }

  remove(ids: readonly Id[]): void {
    if (this.state.get().isLoading) for (const id of ids) this.#removed.add(id);
    this.#change((messages) => messages.filter(({ id }) => !ids.includes(id)));
  }

  update(change: Partial<Message> & { id: Id }): void {
    this.#change((messages) => messages.map((one) => (one.id === change.id ? { ...one, ...change } : one)));
  }

  stop(): void {
    this.#request?.abort();
  }

  #change(change: (messages: readonly Message[]) => readonly Message[]): void {
    this.state.update((state) => ({ ...state, messages: change(state.messages) }));
  }

  async #load(kept: readonly Message[], before: string | undefined, atLeast: number): Promise<void> {
    this.stop();
    this.#request = new AbortController();
    const { signal } = this.#request;
    this.#removed.clear();
    this.state.update((state) => ({ ...state, isLoading: true, error: undefined }));
    const messages = [...kept];
    let next = before;
    try {
      do {
        const page = await this.#fetch(next, signal);
        if (signal.aborted) return;
        messages.push(...page.messages);
        next = page.next;
      } while (next && messages.length < atLeast);
      this.state.set({ messages: messages.filter(({ id }) => !this.#removed.has(id)), next, isLoading: false });
    } catch (error) {
      if (!signal.aborted) this.state.update((state) => ({ ...state, isLoading: false, error }));
    }
  }
}
