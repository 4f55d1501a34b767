import { Permission } from "../../core/model/permissions";
import type { Id, Retention } from "../../core/model/types";
import { client } from "../../core/start";

export const expires = (retention: Retention | undefined) =>
  Boolean(retention?.message_seconds || retention?.file_seconds);

export const mayChange = (guild: Id | undefined) =>
  Boolean(guild && client.store.permissions({ guild }) & Permission.administrator);

/** The policy in force in a channel or thread. */
export function retentionIn(id: Id): Retention | undefined {
  const { channels, guilds } = client.store;
  const own = channels.get(id);
  const channel = own?.thread_metadata ? channels.get(own.parent_id ?? "") : own;
  return channel?.retention ?? guilds.get(channel?.guild_id ?? "")?.retention;
}
