import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id, isForum } from "../../core/model/types";

/** The channels to which the user may move a thread: those in which they moderate threads, and could start such a one. */
export function destinationsOf(
  thread: Channel,
  channels: readonly Channel[],
  permissionsIn: (channel: Id) => bigint,
): Channel[] {
  return channels.filter((channel) => {
    const toStart = permissionToStart(thread, channel);
    if (toStart === undefined || channel.id === thread.parent_id) return false;
    const needed = Permission.manageThreads | toStart;
    return (permissionsIn(channel.id) & needed) === needed;
  });
}

/** The forums to which the user may move a message. */
export function forumsFor(channels: readonly Channel[], permissionsIn: (channel: Id) => bigint): Channel[] {
  const needed = Permission.manageThreads | Permission.sendMessages;
  return channels.filter((channel) => isForum(channel) && (permissionsIn(channel.id) & needed) === needed);
}

/** Undefined if the channel cannot hold the thread. */
function permissionToStart(thread: Channel, channel: Channel): bigint | undefined {
  const isText = channel.type === ChannelType.text;
  if (thread.type === ChannelType.privateThread) return isText ? Permission.createPrivateThreads : undefined;
  if (isForum(channel)) return Permission.sendMessages;
  return isText || channel.type === ChannelType.news ? Permission.createThreads : undefined;
}

/** The new forum's tags that have the names of a post's present ones. */
export function tagsAfterMove(post: Channel, from: Channel | undefined, to: Channel | undefined): Id[] {
  const names = from?.available_tags?.filter(({ id }) => post.applied_tags?.includes(id)).map(({ name }) => name);
  return to?.available_tags?.filter(({ name }) => names?.includes(name)).map(({ id }) => id) ?? [];
}
