import type { Api } from "../api/api";
import { ApiError } from "../api/api";
import { compareIds } from "../model/ids";
import type { Id } from "../model/types";

const throttleMs = 1000;

/** Sends read acks: the first at once, then at most one request a second. Those that fail for a transient reason are retried. */
export class ReadAcks {
  readonly #api: Api;
  readonly #pending = new Map<Id, Id>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(api: Api) {
    this.#api = api;
  }

  mark(channel: Id, message: Id): void {
    const pending = this.#pending.get(channel);
    if (pending && compareIds(message, pending) <= 0) return;
    this.#pending.set(channel, message);
    if (this.#timer === undefined) this.flush();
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
    try {
      const [first] = marks;
      if (first && marks.length === 1) {
        await this.#api.post(`/channels/${first[0]}/messages/${first[1]}/ack`, {});
        return;
      }
      const states = marks.map(([channel_id, message_id]) => ({ channel_id, message_id, read_state_type: 0 }));
      await this.#api.post("/read-states/ack-bulk", { read_states: states });
    } catch (error) {
      // A transient failure is retried with the next ack, or after a reconnect.
      if (!(error instanceof ApiError) || (error.status !== 0 && error.status < 500 && error.status !== 429)) return;
      for (const [channel, message] of marks) if (!this.#pending.has(channel)) this.#pending.set(channel, message);
    }
  }
}
