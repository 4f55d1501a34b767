import { ApiError } from "../api/api";
import type { Upload, UploadRequest } from "../api/upload";
import { persisted } from "../persisted";
import type { FileMessage } from "./send-files";

type Owner = Pick<FileMessage, "channel" | "nonce" | "signal">;

interface Begun {
  readonly nonce: string;
  readonly key: string;
  readonly url: string;
  readonly isComplete: boolean;
}

/** The uploads of unsent messages, so that a later page or another tab continues them. */
const begun = persisted<readonly Begun[]>("uploads", [], (stored) =>
  Array.isArray(stored) ? stored.filter((one) => typeof one?.url === "string") : undefined,
);
/** The server keeps no more. */
const maxBegun = 100;
const chunkBytes = { least: 32 << 10, first: 256 << 10, most: 8 << 20 };
/** Chunks grow while they take less than this. */
const quickMs = 2000;
const timeoutMs = 20_000;
/** After so many failures without progress, the caller decides when to go on. */
const maxFailures = 4;
const unknownUploadCode = 910150;

/** Whether the upload can go on later. */
function isTransient(error: unknown): boolean {
  return error instanceof ApiError && ([0, 401, 429].includes(error.status) || error.status >= 500);
}

/** Uploads the files of one message by the tus protocol (docs/api/uploads.md). */
export class TusClient {
  readonly #upload: Upload;
  readonly #message: Owner;
  /** A proxy may drop all of a broken request, so chunks must become small enough to pass between two breaks. */
  #chunkSize = chunkBytes.first;
  #hasFailed = false;

  constructor(upload: Upload, message: Owner) {
    this.#upload = upload;
    this.#message = message;
  }

  /** Uploads what the server lacks of a file, and returns the upload's URL. `key` stands for the file's content. */
  async send(key: string, file: Blob, onProgress: (bytes: number) => void): Promise<string> {
    const known = this.#own().find((one) => one.key === key);
    if (known?.isComplete) return known.url;
    let url = known?.url;
    let offset: number | undefined;
    let furthest = 0;
    let failures = 0;
    while (!url || offset !== file.size) {
      try {
        if (!url) {
          url = await this.#create(file);
          offset = 0;
          this.#remember(key, url, false);
        } else if (offset === undefined) {
          offset = (await this.#request<{ offset: number }>("GET", url)).offset;
        } else {
          offset = await this.#append(url, file, offset, onProgress);
        }
        onProgress(offset);
        if (offset > furthest) [furthest, failures] = [offset, 0];
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        if (error.code === unknownUploadCode) url = undefined;
        // 409 is a wrong offset: the server has kept a part of a broken request.
        else if (![408, 409].includes(error.status) && !isTransient(error)) throw error;
        if (failures === maxFailures) throw isTransient(error) ? error : new ApiError(0, 0, error.message);
        offset = undefined;
        this.#hasFailed = true;
        this.#chunkSize = Math.max(chunkBytes.least, this.#chunkSize >> 2);
        const delay = error.retryAfter ? error.retryAfter * 1000 : 200 * 2 ** failures;
        failures += 1;
        await new Promise((done) => setTimeout(done, delay));
      }
    }
    this.#remember(key, url, true);
    return url;
  }

  /** Makes `send` ask the server about complete uploads too. */
  recheck(): void {
    for (const { key, url } of this.#own()) this.#remember(key, url, false);
  }

  forget(): void {
    begun.update((all) => all.filter(({ nonce }) => nonce !== this.#message.nonce));
  }

  /** Deletes the uploads. Those that it cannot reach expire. */
  cancel(): void {
    for (const { url } of this.#own()) this.#request("DELETE", url, { signal: undefined }).catch(() => {});
    this.forget();
  }

  async #create({ size, type }: Blob): Promise<string> {
    const headers = { "Upload-Length": `${size}`, "Upload-Metadata": `filetype ${btoa(type)}` };
    const path = `/channels/${this.#message.channel}/uploads`;
    return (await this.#request<{ url: string }>("POST", path, { headers })).url;
  }

  async #append(url: string, file: Blob, offset: number, onProgress: (bytes: number) => void): Promise<number> {
    const body = file.slice(offset, offset + this.#chunkSize);
    const start = Date.now();
    await this.#request("PATCH", url, {
      headers: { "Content-Type": "application/offset+octet-stream", "Upload-Offset": `${offset}` },
      body,
      onProgress: (share) => onProgress(offset + share * body.size),
    });
    if (body.size === this.#chunkSize && Date.now() - start < quickMs) {
      this.#chunkSize = Math.min(chunkBytes.most, Math.round(body.size * (this.#hasFailed ? 1.1 : 1.5)));
    }
    return offset + body.size;
  }

  #request<T>(method: string, url: string, more: Partial<UploadRequest> = {}): Promise<T> {
    const path = url.replace(/^\/api\/v\d+/, "");
    const headers = { "Tus-Resumable": "1.0.0", ...more.headers };
    return this.#upload({ method, path, timeoutMs, signal: this.#message.signal, ...more, headers });
  }

  #own(): Begun[] {
    return begun.get().filter(({ nonce }) => nonce === this.#message.nonce);
  }

  #remember(key: string, url: string, isComplete: boolean): void {
    const { nonce } = this.#message;
    const others = begun.get().filter((one) => one.nonce !== nonce || one.key !== key);
    begun.set([...others, { nonce, key, url, isComplete }].slice(-maxBegun));
  }
}
