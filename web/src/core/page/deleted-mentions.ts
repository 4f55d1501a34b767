import { type Api, ApiError } from "../api/api";
import { isAfter } from "../model/ids";
import type { Id } from "../model/types";
import type { MemoryStore } from "../store/memory-store";

/**
 * Marks an unwatched channel as read if a deleted mention was all that was unread. Clearing the mark here alone would not do: the server
 * says that a channel is unread only once between two acks.
 */
export async function ackIfNothingIsLeft(api: Api, store: MemoryStore, channel: Id): Promise<void> {
  const last = store.heads.peek(channel)?.last;
  const { unread, mentions } = store.unread({ channel });
  if (!last || !unread || mentions > 0) return;
  const [newest] = await api.get(`/channels/${channel}/messages`, { limit: 1 });
  if (isAfter(newest?.id, store.readUpTo(channel))) return;
  await api.post(`/channels/${channel}/messages/${last}/ack`, {});
}

/** Whether the server says that a message does not exist. */
export function isDeleted(api: Api, channel: Id, message: Id): Promise<boolean> {
  return api.get(`/channels/${channel}/messages/${message}`).then(
    () => false,
    (error) => error instanceof ApiError && error.status === 404,
  );
}
