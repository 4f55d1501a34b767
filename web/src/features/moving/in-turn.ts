import { ApiError } from "../../core/api/api";

/** At most 25 requests a second: half of the default global rate limit, so that the rest of the client keeps working. */
const pauseMs = 40;
/** A request that is rate limited this often in a row fails. */
const maxAttempts = 10;

const wait = (milliseconds: number) => new Promise<void>((done) => setTimeout(done, milliseconds));

/** Sends a request for each item, `width` at a time, and waits out rate limits. Any other failure ends it. */
export async function sendInTurn<T>(
  items: readonly T[],
  send: (item: T) => Promise<unknown>,
  onProgress: (done: number) => void,
  { width = 1, sleep = wait } = {},
): Promise<void> {
  const sendOne = async (item: T) => {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await send(item);
      } catch (error) {
        if (!(error instanceof ApiError) || error.status !== 429 || attempt === maxAttempts) throw error;
        await sleep((error.retryAfter ?? 1) * 1000);
      }
    }
  };
  for (let start = 0; start < items.length; start += width) {
    onProgress(start);
    const batch = items.slice(start, start + width);
    await Promise.all([...batch.map(sendOne), sleep(pauseMs * batch.length)]);
  }
}
