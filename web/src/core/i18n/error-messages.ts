import { reasonWords } from "words/reason";
import { ApiError } from "../api/api";
import { type Table, words } from "./strings";

const explained: Table<Readonly<Record<number, string>>>[] = [];

/** Adds a feature's reasons, by error code. */
export function explain(codes: (typeof explained)[number]): void {
  explained.push(codes);
}

/** Why something did not work, as the end of a sentence after a colon, in the person's language. */
export function reason(error: unknown): string {
  const say = words(reasonWords);
  if (!(error instanceof ApiError)) return say.unknown;
  if (error.status === 0) return say.offline;
  if (error.status === 429) return say.slow(Math.max(1, Math.ceil(error.retryAfter ?? 1)));
  const known = say.codes[error.code] ?? explained.map((codes) => words(codes)[error.code]).find(Boolean);
  if (known) return known;
  // A guild words the refusals of its filters itself.
  if (error.code === 200000) return error.message;
  const field = Object.values(error.fields)[0];
  if (field) return field.message;
  if (error.status === 401) return say.signedOut;
  if (error.status === 403) return say.forbidden;
  if (error.status === 404) return say.gone;
  if (error.status === 413) return say.tooLarge;
  if (error.status === 502 || error.status === 503 || error.status === 504) return say.busy;
  return say.unknown;
}
