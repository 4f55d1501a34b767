import type { Api } from "../api/api";
import { ApiError } from "../api/api";
import { compareIds } from "../model/ids";
import type { Id } from "../model/types";

const pause = 1000;

/** Tells the server how far the person has read: at once, then at most once a second, and again when there was no line. */
export class Reading {
  readonly #api: Api;
  readonly #due = new Map<Id, Id>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(api: Api) {
    this.#api = api;
  }

  mark(channel: Id, message: Id): void {
    const due = this.#due.get(channel);
    if (due && compareIds(message, due) <= 0) return;
    this.#due.set(channel, message);
    if (this.#timer === undefined) this.flush();
  }

  /** Tells what has not been told yet. */
  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const due = [...this.#due];
    if (due.length === 0) return;
    this.#timer = setTimeout(() => this.flush(), pause);
    this.#due.clear();
    for (let index = 0; index < due.length; index += 100) void this.#tell(due.slice(index, index + 100));
  }

  async #tell(marks: [Id, Id][]): Promise<void> {
    try {
      const [first] = marks;
      if (first && marks.length === 1) {
        await this.#api.post(`/channels/${first[0]}/messages/${first[1]}/ack`, { token: null });
        return;
      }
      const states = marks.map(([channel_id, message_id]) => ({ channel_id, message_id, read_state_type: 0 }));
      await this.#api.post("/read-states/ack-bulk", { read_states: states });
    } catch (error) {
      // Without an answer it is tried with the next mark, or when the line is there again. A refusal stands.
      if (!(error instanceof ApiError) || (error.status !== 0 && error.status < 500 && error.status !== 429)) return;
      for (const [channel, message] of marks) if (!this.#due.has(channel)) this.#due.set(channel, message);
    }
  }
}
