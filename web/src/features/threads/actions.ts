import { threadStrings } from "strings/thread";
import { optimistic } from "../../core/actions";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id, isThread, type Message, MessageType } from "../../core/model/types";
import { channelPath, parseRoute, routePath } from "../../core/routes";
import { client } from "../../core/start";
import { roomyScreen } from "../../ui/media";
import { currentPath, navigate } from "../../ui/router";
import { tryOrToast } from "../../ui/toast";

/** The flag of a message at which a thread was started. The thread has the message's id. */
const hasThread = 32;

/** The id of the thread that a message starts or announces. */
export function threadIdOf(message: Message): Id | undefined {
  if (message.type === MessageType.thread) return message.message_reference?.channel_id;
  return message.flags & hasThread ? message.id : undefined;
}

/** The path that opens a thread beside its channel, or alone where there is no room for both. */
export function threadPath(thread: Channel): string {
  const { guild_id: guild, parent_id: channel, id } = thread;
  const isBeside = guild && channel && matchMedia(roomyScreen).matches;
  return isBeside ? routePath({ at: "channel", guild, channel, thread: id }) : channelPath(thread);
}

export function supportsThreads(channel: Id): boolean {
  const type = client.store.channels.get(channel)?.type;
  return type === ChannelType.text || type === ChannelType.news;
}

/** The user's permissions for a channel's threads. Read it inside `useValue`. */
export function threadPermissions(channel: Id) {
  const permissions = client.store.permissions({ channel });
  const isText = client.store.channels.get(channel)?.type === ChannelType.text;
  return {
    start: supportsThreads(channel) && Boolean(permissions & Permission.createThreads),
    startPrivate: isText && Boolean(permissions & Permission.createPrivateThreads),
    manage: Boolean(permissions & Permission.manageThreads),
    write: Boolean(permissions & Permission.sendMessages),
  };
}

/** Stores a fetched thread, unless an event, which is newer, has brought it already. */
export function cacheThread(thread: Channel): void {
  if (isThread(thread) && !client.store.channels.peek(thread.id)) client.applyOptimistic("THREAD_CREATE", thread);
}

type Change = Partial<Channel["thread_metadata"]> & { name?: string };

/** Changes a thread, and shows it at once. Answers whether it worked. */
export function changeThread({ id, name, thread_metadata }: Channel, change: Change): Promise<boolean> {
  const { name: renamed = name, ...details } = change;
  return tryOrToast(getStrings(threadStrings).notChanged, () =>
    optimistic(
      [["THREAD_UPDATE", { id, name: renamed, thread_metadata: { ...thread_metadata, ...details } }]],
      [["THREAD_UPDATE", { id, name, thread_metadata }]],
      () => client.api.patch(`/channels/${id}`, change),
    ),
  );
}

/** Deletes a thread, and leaves it for its channel if it is open. */
export async function deleteThread(thread: Channel): Promise<void> {
  await client.api.delete(`/channels/${thread.id}`);
  const route = parseRoute(currentPath.get());
  const isOpen = route.at === "channel" && [route.channel, route.thread].includes(thread.id);
  if (isOpen) navigate(channelPath({ ...thread, id: thread.parent_id ?? "" }), true);
  client.applyOptimistic("THREAD_DELETE", thread);
}

/** Adds somebody to a thread, or removes them. */
export function setMember(id: Id, user: Id, isIn: boolean): Promise<boolean> {
  const path = `/channels/${id}/thread-members/${user === client.store.me.get()?.id ? "@me" : user}` as const;
  const added = ["THREAD_MEMBERS_UPDATE", { id, added_members: [{ user_id: user }] }] as const;
  const removed = ["THREAD_MEMBERS_UPDATE", { id, removed_member_ids: [user] }] as const;
  return tryOrToast(getStrings(threadStrings).notChanged, () =>
    isIn
      ? optimistic([added], [removed], () => client.api.put(path))
      : optimistic([removed], [added], () => client.api.delete(path)),
  );
}
