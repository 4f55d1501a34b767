import { ChannelType, type Id, type Message } from "../model/types";

/** Whether a message mentions the user: by name, by role, by `@everyone`, or as a direct message. */
export function mentionsUser(message: Message, user: Id, roles: readonly Id[], channelType: number): boolean {
  if (message.author.id === user) return false;
  return (
    channelType === ChannelType.direct ||
    channelType === ChannelType.group ||
    message.mention_everyone ||
    message.mentions.some(({ id }) => id === user) ||
    message.mention_roles.some((role) => roles.includes(role))
  );
}
