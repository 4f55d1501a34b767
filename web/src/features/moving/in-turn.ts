import { retryRateLimited, wait } from "../../core/api/rate-limit";

/** At most 25 requests a second: half of the default global rate limit, so that the rest of the client keeps working. */
const pauseMs = 40;

/** Sends a request for each item, `width` at a time, and waits out rate limits. Any other failure ends it. */
export async function sendInTurn<T>(
  items: readonly T[],
  send: (item: T) => Promise<unknown>,
  onProgress: (done: number) => void,
  { width = 1, sleep = wait } = {},
): Promise<void> {
  const sendOne = (item: T) => retryRateLimited(() => send(item), undefined, sleep);
  for (let start = 0; start < items.length; start += width) {
    onProgress(start);
    const batch = items.slice(start, start + width);
    const sent = batch.map(sendOne);
    // Also after a failure: a request that is still waiting could undo what the person does next.
    await Promise.allSettled([...sent, sleep(pauseMs * batch.length)]);
    await Promise.all(sent);
  }
}
