/** The state of a query: the last answer stays while a newer one is fetched. */
export interface Answer<T> {
  readonly data: T | undefined;
  readonly error: Error | undefined;
  readonly loading: boolean;
}

/**
 * Answers to questions, by key. One request a key at a time, however many ask; an answer older than `staleAfter` (milliseconds, 30,000 unless
 * told) shows and is fetched anew; a failed request is tried again with growing pauses, and waits while there is no line.
 */
export interface Queries {
  /** To be read in a view through `useQuery` (ui/query.ts). */
  answer<T>(key: string, fetch: (signal: AbortSignal) => Promise<T>, staleAfter?: number): Answer<T>;
  /** Marks all keys that begin so as stale; those on the screen are fetched at once. */
  invalidate(prefix: string): void;
  set<T>(key: string, data: T): void;
}
