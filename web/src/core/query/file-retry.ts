import { jittered, wait } from "../api/rate-limit";

/** The pause doubles, so these take about six minutes. A damaged picture would otherwise be downloaded for ever. */
const maxRetries = 8;
const firstDelay = 1000;

/** Asks the server about a file. Returns undefined if the network fails. */
export function headOf(url: string): Promise<Response | undefined> {
  return fetch(url, { method: "HEAD", cache: "no-store" }).catch(() => undefined);
}

/** Time without a network uses up no retry. */
async function waitUntilOnline(milliseconds: number, signal: AbortSignal): Promise<void> {
  await wait(milliseconds);
  if (!navigator.onLine) await new Promise((done) => addEventListener("online", done, { signal }));
}

/** A server that is too busy to convert a HEIC picture sends the original, which most browsers cannot show. */
function isTemporary({ status, headers }: Response): boolean {
  return status >= 500 || status === 429 || headers.get("Content-Type") === "image/heic";
}

/** The retries of one file whose download fails. */
export class FileRetry {
  #count = 0;

  constructor(
    readonly url: string,
    private readonly sleep = waitUntilOnline,
    private readonly head = headOf,
  ) {}

  /** Resolves to true once the server says that it has the file, and to false if it is gone or the retries are used up. */
  async next(signal: AbortSignal): Promise<boolean> {
    while (this.#count < maxRetries) {
      await this.sleep(jittered(firstDelay * 2 ** this.#count), signal);
      if (signal.aborted) break;
      this.#count += 1;
      const response = await this.head(this.url);
      if (response && !isTemporary(response)) return response.ok && !signal.aborted;
    }
    return false;
  }
}
