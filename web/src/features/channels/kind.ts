import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, isForum } from "../../core/model/types";
import type { IconName } from "../../ui/icon";

/** The sign before a channel's name. */
export function iconOf(channel: Channel): IconName {
  if (channel.type === ChannelType.category) return "category";
  if (channel.thread_metadata) return channel.type === ChannelType.privateThread ? "lock" : "thread";
  if (channel.type === ChannelType.voice) return "sound";
  if (channel.type === ChannelType.stage) return "stage";
  if (isPrivate(channel)) return "lock";
  if (isForum(channel)) return "forum";
  return channel.type === ChannelType.news ? "news" : "text";
}

/** Whether members see it only when somebody gave them access. */
export function isPrivate(channel: Channel): boolean {
  const everyone = channel.permission_overwrites?.find(({ id }) => id === channel.guild_id);
  return Boolean(BigInt(everyone?.deny ?? 0) & Permission.viewChannel);
}
