/** A token bucket: allows `burst` uses at once, then one in each interval. Times are in milliseconds. */
export class TokenBucket {
  readonly #intervalMs: number;
  readonly #burst: number;
  /** When the whole burst is available again. */
  #fullAt = 0;

  constructor(limits: { burst: number; intervalMs: number }) {
    this.#intervalMs = limits.intervalMs;
    this.#burst = limits.burst;
  }

  /** How long it is until the next use: at most one interval, also when the clock was set back. */
  waitAt(now: number): number {
    return Math.max(0, Math.min(this.#intervalMs, this.#fullAt - (this.#burst - 1) * this.#intervalMs - now));
  }

  take(now: number): void {
    this.#fullAt = Math.min(Math.max(this.#fullAt, now), now + (this.#burst - 1) * this.#intervalMs) + this.#intervalMs;
  }
}

/** Runs a task on request, as often as a bucket allows. Requests that come while one waits are merged. */
export class Throttle {
  readonly #task: () => void;
  readonly #bucket: TokenBucket;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(task: () => void, limits: { burst: number; intervalMs: number }) {
    this.#task = task;
    this.#bucket = new TokenBucket(limits);
  }

  /** Runs the task after `delayMs` at the earliest, counted from the last request. */
  request(delayMs = 0): void {
    clearTimeout(this.#timer);
    const run = () => {
      this.#bucket.take(Date.now());
      this.#task();
    };
    this.#timer = setTimeout(run, Math.max(delayMs, this.#bucket.waitAt(Date.now())));
  }
}
