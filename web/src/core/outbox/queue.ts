import { ApiError } from "../api/api";
import type { Place } from "../history/log";
import type { Emoji, Id, Message } from "../model/types";

/** A file as it is kept: its bytes lie apart, under its key. */
export interface KeptFile {
  readonly key: string;
  readonly name: string;
  readonly size: number;
  readonly type: string;
  readonly description?: string;
}

/** A person's action that the server does not have yet. It is plain data: it lies in the database, and other tabs read it. */
export type Job = {
  /** The nonce of a message; never changes. */
  readonly key: string;
  readonly channel: Id;
  /** Milliseconds since 1970; the order of the queue. */
  readonly writtenAt: number;
  /** Where the channel's log stood at that moment: what became of the job stands behind it. */
  readonly place: Place;
  /** The server said to wait until then. */
  readonly notBefore?: number;
  readonly refusal?: Refusal;
} & Deed;

export type Deed =
  | {
      readonly deed: "send";
      readonly content: string;
      readonly reply: { readonly message: Message; readonly mention: boolean } | null;
      readonly files: readonly KeptFile[];
      /** The message that this one passes on. */
      readonly forward?: Message;
      readonly silent?: boolean;
    }
  | { readonly deed: "edit"; readonly message: Id; readonly content: string }
  | { readonly deed: "remove"; readonly message: Id }
  | { readonly deed: "react"; readonly message: Id; readonly emoji: Emoji; readonly add: boolean };

/** An `ApiError` as plain data. */
export type Refusal = Pick<ApiError, "status" | "code" | "message" | "fields"> & { readonly retryAfter?: number };

export function refusalOf({ status, code, message, fields, retryAfter }: ApiError): Refusal {
  return { status, code, message, fields, ...(retryAfter !== undefined && { retryAfter }) };
}

export function errorOf({ status, code, message, fields, retryAfter }: Refusal): ApiError {
  return new ApiError(status, code, message, fields, retryAfter);
}

/** At most 25 characters, and never the same twice. */
export function newKey(): string {
  return Date.now().toString(36) + Math.random().toString(36).slice(2, 14);
}

/** In the order of writing; of two tabs that wrote in one millisecond, always the same one first. */
export function inOrder(jobs: Iterable<Job>): Job[] {
  return [...jobs].sort((a, b) => a.writtenAt - b.writtenAt || (a.key < b.key ? -1 : 1));
}

/** A lane does one job at a time. Each channel has two: one for uploads, one for everything else. */
export function laneOf(job: Job): string {
  return job.deed === "send" && job.files.length > 0 ? `${job.channel} files` : job.channel;
}

/**
 * The jobs to begin now. Within a channel each waits for the one before it, with two exceptions: a refused job lets all others pass, and
 * uploads in a `slow` lane let text pass. `busy` lanes begin nothing.
 */
export function due(jobs: readonly Job[], busy: ReadonlySet<string>, slow: ReadonlySet<string>, now: number): Job[] {
  const taken = new Set<string>();
  return jobs.filter((job) => {
    if (job.refusal) return false;
    const lane = laneOf(job);
    const isNext = !taken.has(lane) && !taken.has(job.channel);
    taken.add(lane);
    if (!slow.has(lane)) taken.add(job.channel);
    return isNext && !busy.has(lane) && (job.notBefore ?? 0) <= now;
  });
}

/** When the next job is due that was told to wait; infinite when there is none. */
export function wakeAt(jobs: readonly Job[], now: number): number {
  const times = jobs.flatMap(({ notBefore, refusal }) => (!refusal && notBefore && notBefore > now ? [notBefore] : []));
  return Math.min(...times, Number.POSITIVE_INFINITY);
}

/** The server remembers nonces for ten minutes. A message that is older may be stored under its nonce without being recognised. */
const nonceLife = 9 * 60_000;

/** Whether the log has to be asked first if the message is there already. */
export function isDoubtful(job: Job, now: number): boolean {
  return job.deed === "send" && now - job.writtenAt > nonceLife;
}

/** Decides the fate of a failed job: it waits (undefined), is dropped because nothing is left to do, or is changed. */
export function afterFailure(job: Job, error: unknown, now: number): Job | "done" | undefined {
  if (!(error instanceof ApiError)) {
    const message = error instanceof Error ? error.message : String(error);
    return { ...job, refusal: { status: -1, code: 0, message, fields: {} } };
  }
  if (error.status === 429) return { ...job, notBefore: now + (error.retryAfter ?? 1) * 1000 };
  if (error.status === 0 || error.status === 401 || error.status >= 500) return undefined;
  const isUndone = job.deed === "remove" || (job.deed === "react" && !job.add);
  return isUndone && error.status === 404 ? "done" : { ...job, refusal: refusalOf(error) };
}
