import { isAfter } from "../../core/model/ids";
import { type Id, RelationshipType } from "../../core/model/types";
import type { Advice } from "../../core/notifications/worker-state";
import { client } from "../../core/start";
import { registration } from "./subscription";

export async function closeNotifications(when: (shown: Notification) => boolean): Promise<void> {
  for (const shown of (await (await registration())?.getNotifications()) ?? []) if (when(shown)) shown.close();
}

/** The message that a notification shows. Its data is a path, or the payload if Safari has shown it without the worker. */
export const messageOf = ({ data }: Notification): Id | undefined =>
  typeof data === "string" ? data.split("/")[4] : data?.message_id;

/** Whether the person has dealt with a notification's subject on any device, or may no longer view it. */
export function isOutdated(shown: Notification): boolean {
  const { store } = client;
  if (!client.isSynced.get()) return false;
  const [kind = "", id = ""] = shown.tag.split(" ");
  if (kind === "login") return true;
  if (kind === "friend") return store.relationships.peek(id)?.type !== RelationshipType.incoming;
  if (kind === "call") return !store.ringing.peek(id)?.length && !store.unread({ channel: id }).unread;
  if (!/^\d+$/.test(kind)) return false;
  return !store.channels.peek(kind) || !isAfter(messageOf(shown), store.readStates.peek(kind)?.last_message_id);
}

/** A page that is in use has made its own sound. Its ack may not have reached the server before the push left. */
export function adviceOn(channel: Id, message: Id): Advice | null {
  if (document.hidden || !client.isSynced.get()) return null;
  const isUnread = isAfter(message, client.store.readStates.peek(channel)?.last_message_id);
  return isUnread && client.notifications.preferences.get().desktop ? "silent" : "hide";
}
