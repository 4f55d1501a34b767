import { ApiError } from "./api";

/** A request that is rate limited this often in a row fails. */
const maxAttempts = 10;

export const wait = (milliseconds: number) => new Promise<void>((done) => setTimeout(done, milliseconds));

/** Sends a request, and again after each 429. For long jobs, which should slow down instead of failing. */
export async function retryRateLimited<T>(send: () => Promise<T>, signal?: AbortSignal, sleep = wait): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    signal?.throwIfAborted();
    try {
      return await send();
    } catch (error) {
      if (!(error instanceof ApiError) || error.status !== 429 || attempt === maxAttempts) throw error;
      await sleep((error.retryAfter ?? 1) * 1000);
    }
  }
}

/** A delay, made up to twice as long, so that clients that were refused together do not return together. */
export const jittered = (milliseconds: number) => milliseconds * (1 + Math.random());

/** After this time a read that the server keeps shedding fails, so that the screen can say so. */
const shedPatienceMs = 5000;

/** Sends a read, and again while an overloaded server sheds it. Each pause is twice as long as the last. */
export async function retryShed<T>(send: () => Promise<T>, sleep = wait, now = Date.now): Promise<T> {
  const end = now() + shedPatienceMs;
  for (let factor = 1; ; factor *= 2) {
    try {
      return await send();
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== 130_000 || !error.retryAfter || now() >= end) throw error;
      await sleep(jittered(error.retryAfter * 1000 * factor));
    }
  }
}
