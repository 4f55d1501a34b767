import { subscribe } from "./event-bus";
import type { Channel } from "./model/types";

/**
 * Calls `run` when a guild's channel appears with messages: it was restored, or the person has gained access. No event brings what
 * the server hid with it, such as archived threads and reminders. Returns the unsubscribe function.
 */
export function onChannelReturn(run: (channel: Channel) => unknown): () => void {
  return subscribe({ CHANNEL_CREATE: (channel) => channel.guild_id && channel.last_message_id && run(channel) });
}
