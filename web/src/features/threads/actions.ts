import { threadWords } from "words/thread";
import { foreseen } from "../../core/actions";
import { words } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id, isThread, type Message, MessageType } from "../../core/model/types";
import { client } from "../../core/start";
import { attempt } from "../../ui/toast";

/** The flag of a message at which a thread was started. The thread has the message's id. */
const hasThread = 32;

/** The id of the thread that a message starts or announces. */
export function threadAt(message: Message): Id | undefined {
  if (message.type === MessageType.thread) return message.message_reference?.channel_id;
  return message.flags & hasThread ? message.id : undefined;
}

export function holdsThreads(channel: Id): boolean {
  const type = client.store.channels.get(channel)?.type;
  return type === ChannelType.text || type === ChannelType.news;
}

/** The person's rights over the threads of a channel. To be read in a view. */
export function rightsIn(channel: Id) {
  const rights = client.store.permissions({ channel });
  const isText = client.store.channels.get(channel)?.type === ChannelType.text;
  return {
    start: holdsThreads(channel) && Boolean(rights & Permission.createThreads),
    startPrivate: isText && Boolean(rights & Permission.createPrivateThreads),
    manage: Boolean(rights & Permission.manageThreads),
    write: Boolean(rights & Permission.sendMessages),
  };
}

/** Puts a thread from an answer into the store, unless events, which are newer, have brought it. */
export function learnThread(thread: Channel): void {
  if (isThread(thread) && !client.store.channels.peek(thread.id)) client.foresee("THREAD_CREATE", thread);
}

type Change = Partial<Channel["thread_metadata"]> & { name?: string };

/** Changes a thread, and shows it at once. Answers whether it worked. */
export function changeThread({ id, name, thread_metadata }: Channel, change: Change): Promise<boolean> {
  const { name: renamed = name, ...details } = change;
  return attempt(words(threadWords).notChanged, () =>
    foreseen(
      [["THREAD_UPDATE", { id, name: renamed, thread_metadata: { ...thread_metadata, ...details } }]],
      [["THREAD_UPDATE", { id, name, thread_metadata }]],
      () => client.api.patch(`/channels/${id}`, change),
    ),
  );
}

/** Adds somebody to a thread, or removes them. */
export function setMember(id: Id, user: Id, isIn: boolean): Promise<boolean> {
  const path = `/channels/${id}/thread-members/${user === client.store.me.get()?.id ? "@me" : user}`;
  const added = ["THREAD_MEMBERS_UPDATE", { id, added_members: [{ user_id: user }] }] as const;
  const removed = ["THREAD_MEMBERS_UPDATE", { id, removed_member_ids: [user] }] as const;
  return attempt(words(threadWords).notChanged, () =>
    isIn
      ? foreseen([added], [removed], () => client.api.put(path))
      : foreseen([removed], [added], () => client.api.delete(path)),
  );
}
