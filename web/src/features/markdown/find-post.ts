import { ApiError } from "../../core/api/api";
import { subscribe } from "../../core/event-bus";
import { type Id, isThread } from "../../core/model/types";
import { client } from "../../core/start";
import { Throttle } from "../../core/throttle";

/** One message can mention hundreds of made-up channels. Beyond this many, those that have waited longest stay unknown. */
const maxQueued = 100;

const asked = new Set<Id>();
let queue: Id[] = [];
const requests = new Throttle(askNext, { burst: 15, intervalMs: 2000 });

subscribe({
  READY: () => asked.clear(),
  LOGGED_OUT() {
    queue = [];
  },
});

/** Asks once for a mentioned channel that the store lacks, because it may be an archived post or thread. */
export function findPost(id: Id): void {
  if (asked.has(id) || queue.includes(id)) return;
  queue = [...queue, id].slice(-maxQueued);
  requests.request();
}

async function askNext(): Promise<void> {
  const id = queue.shift();
  if (!id) return;
  if (queue.length > 0) requests.request();
  asked.add(id);
  try {
    const found = await client.api.get(`/channels/${id}`);
    if (isThread(found) && !client.store.channels.peek(id)) client.applyOptimistic("THREAD_CREATE", found);
  } catch (error) {
    // Only a refusal is final.
    if (!(error instanceof ApiError && [403, 404].includes(error.status))) asked.delete(id);
  }
}
