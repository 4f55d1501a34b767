import { learnTime } from "../clock";
import { type Api, ApiError } from "./api";
import { refusal } from "./parse-error";

/** The access cookie's life, as far as requests have to know of it. */
export interface Access {
  /** Ends when the cookie is good for the next moments; fails with 401 when the login has ended. */
  fresh(): Promise<void>;
  /** The server did not take the cookie. */
  refused(): void;
}

type Query = Record<string, string | number | boolean | undefined>;

function tail(query: Query): string {
  const given = Object.entries(query).flatMap(([key, value]) => (value === undefined ? [] : [[key, String(value)]]));
  return given.length > 0 ? `?${new URLSearchParams(given)}` : "";
}

const base = "/api/v10";
/** A request without any answer for so long has failed. */
const patience = 60_000;

/** The API by `fetch`. The browser holds the cookies; no script sees a token. */
export class HttpApi implements Api {
  readonly #access: Access;
  readonly #fetch: typeof fetch;

  constructor(access: Access, send: typeof fetch = (...call) => fetch(...call)) {
    this.#access = access;
    this.#fetch = send;
  }

  get<T>(path: string, query: Query = {}, signal?: AbortSignal): Promise<T> {
    return this.#ask(path + tail(query), { ...(signal && { signal }) });
  }

  getOpen<T>(path: string, query: Query = {}, signal?: AbortSignal): Promise<T> {
    return call<T>(this.#fetch, path + tail(query), { ...(signal && { signal }) });
  }

  post<T>(path: string, body?: unknown): Promise<T> {
    return this.#ask(path, { method: "POST", ...json(body) });
  }

  put<T>(path: string, body?: unknown, reason?: string): Promise<T> {
    return this.#ask(path, { method: "PUT", ...json(body, reason) });
  }

  patch<T>(path: string, body?: unknown, reason?: string): Promise<T> {
    return this.#ask(path, { method: "PATCH", ...json(body, reason) });
  }

  delete<T>(path: string, body?: unknown, reason?: string): Promise<T> {
    return this.#ask(path, { method: "DELETE", ...json(body, reason) });
  }

  async #ask<T>(path: string, request: RequestInit): Promise<T> {
    await this.#access.fresh();
    try {
      return await call<T>(this.#fetch, path, request);
    } catch (error) {
      if (!(error instanceof ApiError) || error.status !== 401) throw error;
      this.#access.refused();
      await this.#access.fresh();
      return call<T>(this.#fetch, path, request);
    }
  }
}

/** One request without any thought of logins; `/auth` is asked so. */
export async function call<T>(send: typeof fetch, path: string, request: RequestInit = {}): Promise<T> {
  const limit = AbortSignal.timeout(patience);
  const signal = request.signal ? either(request.signal, limit) : limit;
  let response: Response;
  let body: string;
  try {
    const asked = Date.now();
    response = await send(base + path, { ...request, signal });
    // A response from a cache tells the time at which it was stored.
    if (!response.headers.has("Age")) learnTime(response.headers.get("Date"), asked);
    body = await response.text();
  } catch (error) {
    // Who gave up is told so; all else is a line that does not work.
    if (request.signal?.aborted) throw error;
    throw new ApiError(0, 0, "No answer came from the server.");
  }
  if (!response.ok) throw refusal(response.status, body, response.headers.get("Retry-After"));
  return (body === "" ? undefined : JSON.parse(body)) as T;
}

export function json(body: unknown, reason?: string): RequestInit {
  // The browser writes the type of a form itself, with its boundary.
  if (body instanceof FormData) return { body };
  // Half a character, as a length limit leaves it, cannot be encoded.
  const headers = reason ? { "X-Audit-Log-Reason": encodeURIComponent(reason.replace(/\p{Cs}/gu, "")) } : {};
  if (body === undefined) return { headers };
  return { headers: { ...headers, "Content-Type": "application/json" }, body: JSON.stringify(body) };
}

/** AbortSignal.any, which browsers have had only since 2024. */
function either(a: AbortSignal, b: AbortSignal): AbortSignal {
  const control = new AbortController();
  for (const signal of [a, b]) {
    if (signal.aborted) control.abort(signal.reason);
    signal.addEventListener("abort", () => control.abort(signal.reason), { once: true });
  }
  return control.signal;
}
