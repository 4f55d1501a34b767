import { ApiError } from "../api/api";
import { Cell } from "../reactive";
import type { Answer, Queries } from "./queries";

interface Query {
  readonly answer: Cell<Answer<unknown>>;
  fetch: (signal: AbortSignal) => Promise<unknown>;
  /** The request that is under way, with its repetitions. */
  running: AbortController | undefined;
  /** Until when the answer counts as fresh. */
  freshUntil: number;
  askedAt: number;
}

/** The cache's dependencies; tests have their own. */
export interface QueryWorld {
  now(): number;
  /** Ends after so many milliseconds. */
  pause(milliseconds: number): Promise<void>;
  /** Ends when there is a line again; at once when there is one. */
  online(): Promise<void>;
}

const unasked: Answer<unknown> = { data: undefined, error: undefined, loading: true };
const staleAfterUsually = 30_000;
/** An answer counts as fresh for a moment at least: what shows it asks again as soon as it comes. */
const freshAtLeast = 1000;
/** So long an answer is kept that nobody looks at. */
const keptFor = 300_000;
const tries = 4;

export class QueryCache implements Queries {
  readonly #queries = new Map<string, Query>();
  readonly #world: QueryWorld;

  constructor(world: QueryWorld) {
    this.#world = world;
  }

  answer<T>(key: string, fetch: (signal: AbortSignal) => Promise<T>, staleAfter = staleAfterUsually): Answer<T> {
    const now = this.#world.now();
    let query = this.#queries.get(key);
    if (!query) {
      this.#sweep(now);
      query = { answer: new Cell(unasked), fetch, running: undefined, freshUntil: 0, askedAt: now };
      this.#queries.set(key, query);
    }
    query.fetch = fetch;
    query.askedAt = now;
    if (now >= query.freshUntil && !query.running) this.#start(query, staleAfter);
    // The key stands for one kind of answer; that is the caller's promise.
    return query.answer.get() as Answer<T>;
  }

  invalidate(prefix: string): void {
    for (const [key, query] of this.#queries) {
      if (!key.startsWith(prefix)) continue;
      query.freshUntil = 0;
      // The request in flight was made before the change.
      query.running?.abort();
      query.running = undefined;
      if (query.answer.isWatched) this.#start(query, staleAfterUsually);
    }
  }

  set<T>(key: string, data: T): void {
    const now = this.#world.now();
    const answer: Answer<unknown> = { data, error: undefined, loading: false };
    const query = this.#queries.get(key);
    if (query) {
      query.running?.abort();
      query.running = undefined;
      query.freshUntil = now + staleAfterUsually;
      query.answer.set(answer);
    } else {
      const fetch = () => Promise.resolve(data);
      const fresh = now + staleAfterUsually;
      this.#queries.set(key, { answer: new Cell(answer), fetch, running: undefined, freshUntil: fresh, askedAt: now });
    }
  }

  /** Forgets everything: somebody else is at the screen. */
  clear(): void {
    for (const query of this.#queries.values()) query.running?.abort();
    this.#queries.clear();
  }

  #start(query: Query, staleAfter: number): void {
    const control = new AbortController();
    query.running = control;
    // Whoever asks is computing a value at this moment, and nothing may change under it.
    queueMicrotask(async () => {
      const end = (change: Partial<Answer<unknown>>) => {
        if (query.running !== control) return;
        query.running = undefined;
        query.freshUntil = this.#world.now() + Math.max(staleAfter, freshAtLeast);
        query.answer.update((answer) => ({ ...answer, error: undefined, ...change, loading: false }));
      };
      if (query.running === control)
        query.answer.update((answer) => (answer.loading ? answer : { ...answer, loading: true }));
      for (let attempt = 1; query.running === control; attempt += 1) {
        try {
          await this.#world.online();
          if (query.running !== control) return;
          end({ data: await query.fetch(control.signal) });
        } catch (error) {
          const pause = pauseAfter(error, attempt);
          if (pause === undefined) end({ error: error instanceof Error ? error : new Error(String(error)) });
          else await this.#world.pause(pause);
        }
      }
    });
  }

  #sweep(now: number): void {
    for (const [key, query] of this.#queries) {
      if (now - query.askedAt < keptFor || query.answer.isWatched) continue;
      query.running?.abort();
      this.#queries.delete(key);
    }
  }
}

/** Milliseconds until the next try; undefined when another try would end alike. */
function pauseAfter(error: unknown, attempt: number): number | undefined {
  if (!(error instanceof ApiError) || attempt >= tries) return undefined;
  if (error.retryAfter !== undefined) return error.retryAfter * 1000;
  return error.status === 0 || error.status >= 500 ? 500 * 2 ** attempt : undefined;
}
