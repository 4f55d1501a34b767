import { ApiError } from "./api";

type Fields = Record<string, { code: string; message: string }>;

/** Turns an error response into an `ApiError`. The body may be anything, since a proxy may have written it. */
export function parseApiError(status: number, body: string, retryAfter: string | null): ApiError {
  let json: Record<string, unknown> = {};
  try {
    const parsed: unknown = JSON.parse(body);
    if (isObject(parsed)) json = parsed;
  } catch {
    // Not the server's own answer.
  }
  const fields: Fields = {};
  if (isObject(json.errors)) collectFieldErrors(json.errors, [], fields);
  const { retry_after: retryAfterSeconds, code, message } = json;
  const wait = typeof retryAfterSeconds === "number" ? retryAfterSeconds : Number.parseFloat(retryAfter ?? "");
  return new ApiError(
    status,
    typeof code === "number" ? code : 0,
    typeof message === "string" ? message : `HTTP ${status}`,
    fields,
    Number.isFinite(wait) ? wait : undefined,
  );
}

/** Collects each field's first error under its dotted path. */
function collectFieldErrors(errors: Record<string, unknown>, path: string[], into: Fields): void {
  for (const [name, inner] of Object.entries(errors)) {
    if (name === "_errors" && Array.isArray(inner)) {
      const first: unknown = inner[0];
      if (isObject(first)) into[path.join(".")] = { code: String(first.code), message: String(first.message) };
    } else if (isObject(inner)) {
      collectFieldErrors(inner, [...path, name], into);
    }
  }
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
