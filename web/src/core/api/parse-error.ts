import { ApiError } from "./api";

type Fields = Record<string, { code: string; message: string }>;

/** The error that an answer means. Whatever the body is, this one is typed: a proxy on the way may have written it. */
export function refusal(status: number, body: string, retryAfter: string | null): ApiError {
  let answer: Record<string, unknown> = {};
  try {
    const parsed: unknown = JSON.parse(body);
    if (isObject(parsed)) answer = parsed;
  } catch {
    // Not the server's own answer.
  }
  const fields: Fields = {};
  if (isObject(answer.errors)) gather(answer.errors, [], fields);
  const { retry_after: told, code, message } = answer;
  const wait = typeof told === "number" ? told : Number.parseFloat(retryAfter ?? "");
  return new ApiError(
    status,
    typeof code === "number" ? code : 0,
    typeof message === "string" ? message : `HTTP ${status}`,
    fields,
    Number.isFinite(wait) ? wait : undefined,
  );
}

/** Each field's first mistake, found below the names that lead to it. */
function gather(errors: Record<string, unknown>, path: string[], into: Fields): void {
  for (const [name, inner] of Object.entries(errors)) {
    if (name === "_errors" && Array.isArray(inner)) {
      const first: unknown = inner[0];
      if (isObject(first)) into[path.join(".")] = { code: String(first.code), message: String(first.message) };
    } else if (isObject(inner)) {
      gather(inner, [...path, name], into);
    }
  }
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
