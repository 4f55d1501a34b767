import { postStrings } from "strings/post";
import { optimistic } from "../../core/actions";
import { subscribe } from "../../core/event-bus";
import { getStrings } from "../../core/i18n/strings";
import { isAfter } from "../../core/model/ids";
import { Permission } from "../../core/model/permissions";
import type { Channel, Id, Message } from "../../core/model/types";
import { batch } from "../../core/reactive";
import { client } from "../../core/start";
import { tryOrToast } from "../../ui/toast";

export interface Page {
  readonly threads: readonly Channel[];
  readonly first_messages: readonly Message[];
  readonly has_more: boolean;
  readonly total_results?: number;
  readonly doing_deep_historical_index?: boolean;
}

/** Fetches posts of a forum into the store. What events have said of a post meanwhile is newer, and stays. */
export async function fetchPosts(
  forum: Id,
  query: Record<string, string | number | boolean | undefined>,
  signal?: AbortSignal,
): Promise<Page> {
  const { store } = client;
  const [changed, deleted] = [new Set<Id>(), new Set<Id>()];
  const unsubscribe = subscribe({
    THREAD_UPDATE: ({ id }) => changed.add(id),
    THREAD_MEMBERS_UPDATE: ({ id }) => changed.add(id),
    THREAD_DELETE: ({ id }) => deleted.add(id),
  });
  const page = await client.api.get(`/channels/${forum}/threads/search`, query, signal).finally(unsubscribe);
  batch(() => {
    for (const { message_count, ...post } of store.channels.peek(forum) ? page.threads : []) {
      const { id, last_message_id } = post;
      if (deleted.has(id) || (changed.has(id) && store.channels.peek(id))) continue;
      const isCountOld = isAfter(store.lastMessage(id), last_message_id) && store.lastSeq(id) > (post.last_seq ?? 0);
      client.applyOptimistic("THREAD_UPDATE", { member: undefined, ...post, ...(!isCountOld && { message_count }) });
      client.applyOptimistic("CHANNEL_UNREAD", { channel_id: id, last_message_id });
    }
  });
  return page;
}

/** What the user may do with a post. Read it inside `useValue`. */
export function postPermissions({ id, owner_id: owner, thread_metadata: state }: Channel) {
  const permissions = client.store.permissions({ channel: id });
  const moderate = Boolean(permissions & Permission.manageThreads);
  const isAuthor = owner === client.store.me.get()?.id;
  return {
    moderate,
    edit: moderate || (isAuthor && !state?.locked),
    delete: moderate || (isAuthor && !client.store.threadSizes.get(id)),
    react: Boolean(permissions & Permission.addReactions) && (moderate || !state?.locked),
  };
}

type Change = Pick<Channel, "name" | "applied_tags" | "flags"> & { archived?: boolean; locked?: boolean };

/** Changes a post, and shows it at once. Answers whether it worked. */
export function changePost(post: Channel, change: Change): Promise<boolean> {
  const { archived = post.thread_metadata?.archived, locked = post.thread_metadata?.locked, ...fields } = change;
  const shown = { ...fields, thread_metadata: { ...post.thread_metadata, archived, locked } };
  return update(post, shown, () => client.api.patch(`/channels/${post.id}`, change));
}

/** Marks a message as a post's answer, or with null none. */
export function setAnswer(post: Channel, message: Id | null): Promise<boolean> {
  const path = `/channels/${post.id}/answer` as const;
  return update(post, { answer_id: message }, () =>
    message ? client.api.put(path, { message_id: message }) : client.api.delete(path),
  );
}

function update(post: Channel, shown: object, request: () => Promise<unknown>): Promise<boolean> {
  const { id } = post;
  const before = Object.fromEntries(Object.keys(shown).map((key) => [key, post[key as keyof Channel]]));
  return tryOrToast(getStrings(postStrings).notChanged, () =>
    optimistic([["THREAD_UPDATE", { id, ...shown }]], [["THREAD_UPDATE", { id, ...before }]], request),
  );
}
