/** A query's state. The previous data stays during a refetch. */
export interface QueryResult<T> {
  readonly data: T | undefined;
  readonly error: Error | undefined;
  readonly loading: boolean;
}

/**
 * A stale-while-revalidate cache with one request per key at a time. Data is stale after `staleAfter` (30,000 ms by default). Failed
 * requests are retried with backoff, and wait while offline.
 */
export interface Queries {
  /** Components call it through `useQuery` (ui/query.ts). */
  get<T>(key: string, fetch: (signal: AbortSignal) => Promise<T>, staleAfter?: number): QueryResult<T>;
  /** Marks the keys with this prefix as stale, and refetches those on screen. */
  invalidate(prefix: string): void;
  set<T>(key: string, data: T): void;
}
