import type { Api, ApiError } from "../api/api";
import { wait } from "../api/rate-limit";
import { Computed } from "../reactive";
import { dropChannel } from "./events";
import { Fill } from "./fill";
import type { MemoryStore } from "./memory-store";

const retryMs = 5000;

/** Fetches the unread archived threads that only an event has named, as when their channel comes into view. */
export function fetchUnreadThreads(api: Pick<Api, "get">, store: MemoryStore): void {
  const fill = new Fill(store);
  const next = new Computed(() => [...store.trackedThreads.entries()].find(([id]) => !store.channels.get(id))?.[0]);
  let isFetching = false;
  // One at a time, because they may be hundreds.
  const fetchAll = async () => {
    if (isFetching) return;
    isFetching = true;
    for (let id = next.get(); id; id = next.get()) {
      try {
        await fill.thread(() => api.get(`/channels/${id}`));
      } catch (error) {
        const { status } = error as ApiError;
        if (status === 0 || status >= 429) {
          await wait(retryMs);
          continue;
        }
      }
      if (!store.channels.peek(id)) dropChannel(store, id);
    }
    isFetching = false;
  };
  next.subscribe(fetchAll);
  void fetchAll();
}
