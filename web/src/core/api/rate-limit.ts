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
