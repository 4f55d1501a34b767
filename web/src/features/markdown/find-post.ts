import { subscribe } from "../../core/event-bus";
import { type Channel, type Id, isThread } from "../../core/model/types";
import { client } from "../../core/start";
import { TokenBucket } from "../../core/throttle";

const asked = new Set<Id>();
/** One message can mention hundreds of made-up channels. Those beyond this limit stay unknown. */
const requests = new TokenBucket({ burst: 15, intervalMs: 2000 });

subscribe({ READY: () => asked.clear() });

/** Asks once for a mentioned channel that the store lacks, because it may be an archived post or thread. */
export function findPost(id: Id): void {
  if (asked.has(id) || requests.waitAt(Date.now()) > 0) return;
  asked.add(id);
  requests.take(Date.now());
  const store = (found: Channel) => {
    if (isThread(found) && !client.store.channels.peek(id)) client.applyOptimistic("THREAD_CREATE", found);
  };
  client.api.get<Channel>(`/channels/${id}`).then(store, () => {});
}
