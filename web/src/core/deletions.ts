import { type GatewayEvent, optimistic } from "./actions";
import { ApiError } from "./api/api";
import type { Channel, Id, Role } from "./model/types";
import { client } from "./start";

/** Deletes a channel and shows it at once. A refusal brings it back with its threads and what was unread. */
export function deleteChannel(channel: Channel): Promise<void> {
  const { store } = client;
  const undo = [channel, ...store.threadsOf(channel.id)].flatMap((one): GatewayEvent[] => {
    const { id } = one;
    const read = store.readStates.peek(id);
    const whole = { ...one, last_message_id: store.lastMessage(id), message_count: store.threadSizes.peek(id) };
    const back: GatewayEvent = [one === channel ? "CHANNEL_CREATE" : "THREAD_CREATE", whole];
    return read ? [back, ["MENTIONS_UPDATE", { ...read, channel_id: id, message_id: read.last_message_id }]] : [back];
  });
  return optimistic([["CHANNEL_DELETE", channel]], undo, () => remove(client.api.delete(`/channels/${channel.id}`)));
}

/** Deletes a role and shows it at once. A refusal gives it back to its members. */
export function deleteRole(guild_id: Id, role: Role): Promise<void> {
  const holders = [...client.store.members(guild_id).values()].filter(({ roles }) => roles.includes(role.id));
  return optimistic(
    [["GUILD_ROLE_DELETE", { guild_id, role_id: role.id }]],
    [
      ["GUILD_ROLE_CREATE", { guild_id, role }],
      ...holders.map((member): GatewayEvent => ["GUILD_MEMBER_UPDATE", { ...member, guild_id }]),
    ],
    () => remove(client.api.delete(`/guilds/${guild_id}/roles/${role.id}`)),
  );
}

/** Something that another person deleted first must not come back. */
async function remove(request: Promise<unknown>): Promise<void> {
  try {
    await request;
  } catch (error) {
    if (!(error instanceof ApiError && error.status === 404)) throw error;
  }
}
