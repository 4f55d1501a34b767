import { ApiError } from "../api/api";
import { type Table, table, words } from "./words";

export const reasonWords = table({
  offline: "there is no connection to the server.",
  busy: "the server has too much to do. It works again in a moment.",
  slow: (seconds: number) =>
    `that was too fast. It works again in ${seconds === 1 ? "a second" : `${seconds} seconds`}.`,
  unknown: "something went wrong on the server.",
  signedOut: "you are not logged in any more.",
  gone: "it is not there any more.",
  forbidden: "you may not do that here.",
  tooLarge: "it is too large.",
  codes: {
    1: "a file cannot be read. It may be a folder, or it was moved or changed.",
    10002: "this bot is not there any more.",
    10003: "this channel is not there any more.",
    10004: "this community is not there any more.",
    10006: "this invitation has ended or was taken back.",
    10007: "this person is not a member any more.",
    10008: "this message is not there any more.",
    10011: "this role is not there any more.",
    10013: "nobody has this name.",
    30001: "you are in as many communities as one can be.",
    30003: "this channel has as many pins as it can have.",
    30005: "there are as many roles as there can be.",
    30010: "this message has as many kinds of reactions as it can have.",
    30013: "there are as many channels as there can be.",
    30016: "you cannot make more invitations until some expire or are deleted.",
    30060: "there are as many channel permissions as there can be.",
    40007: "you were banned from this community.",
    50001: "you cannot see this any more.",
    50005: "only its author can change it.",
    50006: "there is nothing in it.",
    50007: "this person takes no messages from you.",
    50013: "you lack the permission.",
    80000: "this person takes no friend requests.",
    80001: "this person takes no friend requests from you.",
    80003: "that is yourself.",
    80004: "nobody has this name.",
    130000: "the server could not store it in time. Nothing was changed.",
  } as Readonly<Record<number, string>>,
});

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
