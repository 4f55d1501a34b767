import type { BodyOf, Method, PathOf, QueryOf, ResponseOf } from "./route-types";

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

type Read = <P extends string>(
  path: PathOf<"GET", P>,
  query?: NoInfer<QueryOf<P>>,
  signal?: AbortSignal,
) => Promise<ResponseOf<"GET", P>>;
/** `reason` goes into a guild's audit log. */
type Write<M extends Method> = <P extends string>(
  path: PathOf<M, P>,
  body?: NoInfer<BodyOf<M, P>>,
  reason?: string,
) => Promise<ResponseOf<M, P>>;

/** The REST API below `/api/v10`. The path decides the types of query, body and response. A 204 answers undefined. */
export interface Api {
  get: Read;
  /** A GET without authentication, for public data such as an invite. */
  getPublic: Read;
  post: Write<"POST">;
  put: Write<"PUT">;
  patch: Write<"PATCH">;
  delete: Write<"DELETE">;
}
