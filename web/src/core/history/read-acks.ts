import { ApiError } from "../api/api";
import { compareIds } from "../model/ids";
import type { Id } from "../model/types";
import type { HistoryRequests } from "./history-requests";

const throttleMs = 1000;

/** Sends read acks: the first at once, then at most one request a second. Those that fail for a transient reason are retried. */
export class ReadAcks {
  readonly #requests: HistoryRequests;
  readonly #pending = new Map<Id, Id>();
  /** The requests that have no response yet, by their acks. */
  readonly #inFlight = new Map<Map<Id, Id>, Promise<unknown>>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(requests: HistoryRequests) {
    this.#requests = requests;
  }

  mark(channel: Id, message: Id): void {
    if (this.#queue(channel, message) && this.#timer === undefined) this.flush();
  }

  /** Drops the channel's ack. Ends when one that has been sent already is answered. */
  cancel(channel: Id): Promise<unknown> {
    this.#pending.delete(channel);
    return Promise.allSettled([...this.#inFlight].map(([marks, request]) => marks.delete(channel) && request));
  }

  clear(): void {
    for (const marks of [this.#pending, ...this.#inFlight.keys()]) marks.clear();
  }

  #queue(channel: Id, message: Id): boolean {
    const pending = this.#pending.get(channel);
    if (pending && compareIds(message, pending) <= 0) return false;
    this.#pending.set(channel, message);
    return true;
  }

  /** Tells what has not been told yet. */
  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const pending = [...this.#pending];
    if (pending.length === 0) return;
    this.#timer = setTimeout(() => this.flush(), throttleMs);
    this.#pending.clear();
    for (let index = 0; index < pending.length; index += 100) void this.#send(pending.slice(index, index + 100));
  }

  async #send(marks: [Id, Id][]): Promise<void> {
    const wanted = new Map(marks);
    try {
      const request = this.#requests.ack(marks);
      this.#inFlight.set(wanted, request);
      await request;
    } catch (error) {
      // The server keeps no ack that it could not store.
      if (!(error instanceof ApiError) || (error.status !== 0 && error.status < 500 && error.status !== 429)) return;
      for (const [channel, message] of wanted) this.#queue(channel, message);
      if (error.status >= 500) this.#timer ??= setTimeout(() => this.flush(), throttleMs);
    } finally {
      this.#inFlight.delete(wanted);
    }
  }
}
