import type { Channel } from "../../core/model/types";
import { client } from "../../core/start";

/** Returns a conversation's title: its name, or who is in it. */
export function nameOf(channel: Channel): string {
  return channel.name || (channel.recipients ?? []).map(({ id }) => client.store.nameOf(id)).join(", ");
}
