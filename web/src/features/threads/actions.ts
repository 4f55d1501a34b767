import { threadStrings } from "strings/thread";
import { change, confirmedChange } from "../../core/actions";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id, type Message, MessageType } from "../../core/model/types";
import { channelPath, parseRoute, routePath } from "../../core/routes";
import { client } from "../../core/start";
import type { Patch } from "../../core/store/overlay";
import { roomyScreen } from "../../ui/media";
import { currentPath, navigate } from "../../ui/router";
import { tryOrToast } from "../../ui/toast";

/** The flag of a message at which a thread was started. The thread has the message's id. */
const hasThread = 32;

/** The id of the thread that a message starts or announces. */
export function threadIdOf(message: Message): Id | undefined {
  const { type, message_reference: named } = message;
  if (type === MessageType.thread || type === MessageType.messageMoved) return named?.channel_id;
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

type State = Partial<NonNullable<Channel["thread_metadata"]>>;

/** Describes a change of a thread's fields, and of those in its `thread_metadata`. */
export function threadPatch(id: Id, fields: Partial<Channel>, state: State): Patch<Channel> {
  return client.store.channels.patch(id, ({ thread_metadata: now }) => ({
    ...fields,
    ...(now && { thread_metadata: { ...now, ...state } }),
  }));
}

/** Changes a thread, and shows it at once. Answers whether it worked. */
export function changeThread({ id }: Channel, body: State & { name?: string }): Promise<boolean> {
  const { name, ...state } = body;
  return tryOrToast(getStrings(threadStrings).notChanged, () =>
    change([threadPatch(id, name ? { name } : {}, state)], () => client.api.patch(`/channels/${id}`, body)),
  );
}

/** Deletes a thread, and leaves it for its channel if it is open. */
export async function deleteThread(thread: Channel): Promise<void> {
  await confirmedChange([client.store.channels.deletion(thread.id)], async () => {
    await client.api.delete(`/channels/${thread.id}`);
    const route = parseRoute(currentPath.get());
    const isOpen = route.at === "channel" && [route.channel, route.thread].includes(thread.id);
    if (isOpen) navigate(channelPath({ ...thread, id: thread.parent_id ?? "" }), true);
  });
}

/** Adds somebody to a thread, or removes them. */
export function setMember(id: Id, user: Id, isIn: boolean): Promise<boolean> {
  const isMe = user === client.store.me.get()?.id;
  const path = `/channels/${id}/thread-members/${isMe ? "@me" : user}` as const;
  const own = client.store.channels.patch(id, ({ member = { user_id: user } }) => ({
    member: isIn ? member : undefined,
  }));
  return tryOrToast(getStrings(threadStrings).notChanged, () =>
    change(isMe ? [own] : [], () => (isIn ? client.api.put(path) : client.api.delete(path))),
  );
}
