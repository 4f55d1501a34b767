import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id, isForum } from "../../core/model/types";
import { client } from "../../core/start";

/** The published channel that a channel or post belongs to. Threads of an announcement channel are not public. */
export function publishedChannel(id: Id): Channel | undefined {
  const channel = client.store.channels.get(id);
  if (channel?.publication) return channel;
  const parent = client.store.channels.get(channel?.parent_id ?? "");
  return parent?.publication && isForum(parent) ? parent : undefined;
}

export function mayPublish({ channel: id }: { channel: Id }): boolean {
  const channel = client.store.channels.get(id);
  if (!channel || !(isForum(channel) || channel.type === ChannelType.news)) return false;
  return Boolean(client.store.permissions({ channel: id }) & Permission.publishChannels);
}

/** The server redirects it to the address with the channel's name, and it outlasts a rename. */
export const publicPath = (channel: Id) => `/public/${channel}`;
