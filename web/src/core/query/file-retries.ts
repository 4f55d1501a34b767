import { jittered } from "../api/rate-limit";
import { subscribe } from "../event-bus";

const firstDelayMs = 1000;
const maxDelayMs = 300_000;
/** The proxy answers 404 for a minute after another site has failed. Any other 404 of this server is final. */
const proxyDelayMs = 60_000;
/** The proxy gives another site 15 seconds, and may then have to convert the picture. */
const timeoutMs = 30_000;

/** Asks the server about a file. Returns undefined if the network fails. */
function headOf(url: string): Promise<Response | undefined> {
  return fetch(url, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(timeoutMs) }).catch(
    () => undefined,
  );
}

/** A failed download gives a player the same error as an unknown format, so the server is asked. */
export async function isUnplayable({ error, src }: HTMLMediaElement): Promise<boolean> {
  return error?.code !== MediaError.MEDIA_ERR_NETWORK && (await headOf(src))?.ok === true;
}

interface Watch {
  readonly listeners: Set<() => void>;
  isGone?: boolean;
  timer?: ReturnType<typeof setTimeout>;
}

/** Asks about the files that failed to load, with doubling pauses. Everything that shows one address shares its requests. */
export class FileRetries {
  readonly #watches = new Map<string, Watch>();
  /** These outlive a watch, or a damaged picture would be downloaded every second. */
  readonly #delays = new Map<string, number>();

  constructor(private readonly head = headOf) {}

  /** Calls `onReady` once the server has the file. Returns the function that cancels this. */
  watch(url: string, onReady: () => void): () => void {
    const watch = this.#watches.get(url) ?? { listeners: new Set() };
    if (watch.listeners.size === 0) this.#schedule(url, watch);
    this.#watches.set(url, watch);
    watch.listeners.add(onReady);
    return () => {
      if (watch.listeners.delete(onReady) && watch.listeners.size === 0) this.#end(url, watch);
    };
  }

  /** Starts again with the shortest pause, because the connection is back. */
  restart(): void {
    this.#delays.clear();
    for (const [url, watch] of this.#watches) this.#schedule(url, watch);
  }

  #schedule(url: string, watch: Watch): void {
    clearTimeout(watch.timer);
    if (watch.isGone) return;
    const delay = this.#delays.get(url) ?? firstDelayMs;
    watch.timer = setTimeout(() => this.#ask(url, watch, delay), jittered(delay));
  }

  async #ask(url: string, watch: Watch, delay: number): Promise<void> {
    this.#delays.set(url, Math.min(2 * delay, maxDelayMs));
    const response = await this.head(url);
    if (watch.listeners.size === 0) return;
    const type = response?.headers.get("Content-Type");
    // Some reverse proxies answer 404 while the server is down, but not in JSON.
    if (response?.status === 404 && type?.startsWith("application/json")) {
      watch.isGone = !url.includes("/external/");
      if (2 * delay < proxyDelayMs) this.#delays.set(url, proxyDelayMs);
    }
    // A server that cannot convert a HEIC picture just now sends the original, which most browsers cannot show.
    if (!response?.ok || type === "image/heic") return this.#schedule(url, watch);
    const listeners = [...watch.listeners];
    this.#end(url, watch);
    for (const listener of listeners) listener();
  }

  #end(url: string, watch: Watch): void {
    clearTimeout(watch.timer);
    watch.listeners.clear();
    this.#watches.delete(url);
  }
}

export const fileRetries = new FileRetries();
subscribe({ READY: () => fileRetries.restart(), RESUMED: () => fileRetries.restart() });
