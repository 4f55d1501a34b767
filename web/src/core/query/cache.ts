import { ApiError } from "../api/api";
import { Cell } from "../reactive";
import type { Queries, QueryResult } from "./queries";

interface Query {
  readonly result: Cell<QueryResult<unknown>>;
  fetch: (signal: AbortSignal) => Promise<unknown>;
  /** The request in flight, with its retries. */
  running: AbortController | undefined;
  /** Until when the answer counts as fresh. */
  freshUntil: number;
  usedAt: number;
  /** The server's version of the result. While there is one, events tell of changes, so the result does not age. */
  version?: string | undefined;
}

/** The cache's dependencies, which tests replace. */
export interface QueryCacheDeps {
  now(): number;
  sleep(milliseconds: number): Promise<void>;
  /** What the browser believes. A server on this machine or its network may answer all the same. */
  isOnline(): boolean;
  /** Resolves when the browser is online again, or it is time for another attempt. */
  nextChance(): Promise<void>;
}

export const initialResult: QueryResult<unknown> = { data: undefined, error: undefined, loading: true };
const defaultStaleAfterMs = 30_000;
/** A result stays fresh for at least this long, because its arrival makes the component read it again. */
const minFreshMs = 1000;
/** An unused result is dropped after this long. */
const gcTimeMs = 300_000;
const maxAttempts = 4;

export class QueryCache implements Queries {
  readonly #queries = new Map<string, Query>();
  readonly #deps: QueryCacheDeps;

  constructor(deps: QueryCacheDeps) {
    this.#deps = deps;
  }

  get<T>(key: string, fetch: (signal: AbortSignal) => Promise<T>, staleAfter = defaultStaleAfterMs): QueryResult<T> {
    const now = this.#deps.now();
    const query = this.#entry(key);
    query.fetch = fetch;
    query.usedAt = now;
    if (now >= query.freshUntil && !query.running) this.#start(query, staleAfter);
    // The key stands for one kind of answer; that is the caller's promise.
    return query.result.get() as QueryResult<T>;
  }

  invalidate(prefix: string): void {
    for (const [key, query] of this.#queries) {
      if (!key.startsWith(prefix)) continue;
      this.expire(key);
      // The request in flight was made before the change. The view that made it may not have subscribed yet.
      query.running?.abort();
      if (query.running || query.result.hasSubscribers) this.#start(query, defaultStaleAfterMs);
    }
  }

  /** Makes the next read fetch it. */
  expire(key: string): void {
    const query = this.#entry(key);
    query.freshUntil = 0;
    query.version = undefined;
  }

  /** Invalidates the result, unless it was fetched under this version and nothing has changed it since. */
  validate(key: string, version: string | null | undefined): void {
    const query = this.#entry(key);
    if (!version || version !== query.version) this.invalidate(key);
    query.version = version ?? undefined;
  }

  set<T>(key: string, data: T, version?: string): void {
    const query = this.#entry(key);
    query.running?.abort();
    query.running = undefined;
    query.version = version;
    this.#keepFresh(query, defaultStaleAfterMs);
    query.result.set({ data, error: undefined, loading: false });
  }

  /** Forgets everything: somebody else is at the screen. */
  clear(): void {
    for (const query of this.#queries.values()) query.running?.abort();
    this.#queries.clear();
  }

  #entry(key: string): Query {
    const now = this.#deps.now();
    let query = this.#queries.get(key);
    if (!query) {
      this.#sweep(now);
      // Only `get` has subscribers, and it brings the request.
      query = {
        result: new Cell(initialResult),
        fetch: async () => {},
        running: undefined,
        freshUntil: 0,
        usedAt: now,
      };
      this.#queries.set(key, query);
    }
    return query;
  }

  #keepFresh(query: Query, milliseconds: number): void {
    query.freshUntil = query.version === undefined ? this.#deps.now() + milliseconds : Number.POSITIVE_INFINITY;
  }

  #start(query: Query, staleAfter: number): void {
    const controller = new AbortController();
    query.running = controller;
    // Whoever asks is computing a value at this moment, and nothing may change under it.
    queueMicrotask(async () => {
      const end = (change: Partial<QueryResult<unknown>>) => {
        if (query.running !== controller) return;
        query.running = undefined;
        if (change.error) query.version = undefined;
        this.#keepFresh(query, Math.max(staleAfter, minFreshMs));
        query.result.update((result) => ({ ...result, error: undefined, ...change, loading: false }));
      };
      if (query.running === controller)
        query.result.update((result) => (result.loading ? result : { ...result, loading: true }));
      for (let attempt = 1; query.running === controller; attempt += 1) {
        try {
          end({ data: await query.fetch(controller.signal) });
        } catch (error) {
          if (error instanceof ApiError && error.status === 0 && !this.#deps.isOnline()) {
            await this.#deps.nextChance();
            attempt = 0;
            continue;
          }
          const delay = retryDelay(error, attempt);
          if (delay === undefined) end({ error: error instanceof Error ? error : new Error(String(error)) });
          else await this.#deps.sleep(delay);
        }
      }
    });
  }

  #sweep(now: number): void {
    for (const [key, query] of this.#queries) {
      if (now - query.usedAt < gcTimeMs || query.version !== undefined || query.result.hasSubscribers) continue;
      query.running?.abort();
      this.#queries.delete(key);
    }
  }
}

/** Returns the milliseconds until the next attempt, or undefined if retrying would not help. */
function retryDelay(error: unknown, attempt: number): number | undefined {
  if (!(error instanceof ApiError) || attempt >= maxAttempts) return undefined;
  if (error.retryAfter !== undefined) return error.retryAfter * 1000;
  return error.status === 0 || error.status >= 500 ? 500 * 2 ** attempt : undefined;
}
