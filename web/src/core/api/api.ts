/** Why the server refused, or that it could not be asked. */
export class ApiError extends Error {
  /** HTTP's status; 0 when no answer came. */
  readonly status: number;
  /** The contract's code (docs/api/protocol.md, "Errors"); 0 when there is none. */
  readonly code: number;
  /** The error of each form field, by its path: `username`, `embeds.0.title`. */
  readonly fields: Readonly<Record<string, { code: string; message: string }>>;
  /** Seconds to wait before another try, when the server said so. */
  readonly retryAfter: number | undefined;

  constructor(
    status: number,
    code: number,
    message: string,
    fields: Record<string, { code: string; message: string }> = {},
    retryAfter?: number,
  ) {
    super(message);
    this.name = "ApiError";
    this.status = status;
    this.code = code;
    this.fields = fields;
    this.retryAfter = retryAfter;
  }
}

/** The code of a client-side error: a file to upload cannot be read. */
export const unreadableFileCode = 1;

/** The REST API below `/api/v10`. Paths begin with a slash. A 204 answers undefined. */
export interface Api {
  get<T>(path: string, query?: Record<string, string | number | boolean | undefined>, signal?: AbortSignal): Promise<T>;
  /** A GET without authentication, for public data such as an invite. */
  getPublic<T>(
    path: string,
    query?: Record<string, string | number | boolean | undefined>,
    signal?: AbortSignal,
  ): Promise<T>;
  post<T>(path: string, body?: unknown, reason?: string): Promise<T>;
  /** `reason` goes into a guild's audit log. */
  put<T>(path: string, body?: unknown, reason?: string): Promise<T>;
  patch<T>(path: string, body?: unknown, reason?: string): Promise<T>;
  delete<T>(path: string, body?: unknown, reason?: string): Promise<T>;
}
