import { postStrings } from "strings/post";
import { change } from "../../core/actions";
import type { PostList } from "../../core/api/routes.generated";
import { fill } from "../../core/fill";
import { getStrings } from "../../core/i18n/strings";
import { isAfter } from "../../core/model/ids";
import { Permission } from "../../core/model/permissions";
import type { Channel, Id } from "../../core/model/types";
import { batch } from "../../core/reactive";
import { client } from "../../core/start";
import type { Patch } from "../../core/store/overlay";
import { tryOrToast } from "../../ui/toast";
import { threadPatch } from "../threads/actions";

export type Page = PostList;

/** Fetches posts of a forum into the store. */
export async function fetchPosts(
  forum: Id,
  query: Record<string, string | number | boolean | undefined>,
  signal?: AbortSignal,
): Promise<Page> {
  const { store } = client;
  const request = () => client.api.get(`/channels/${forum}/threads/search`, query, signal);
  const page = await fill.channels(request, ({ threads }) => threads);
  batch(() => {
    for (const post of page.threads) {
      const { id, last_message_id, last_seq = 0 } = post;
      const isCountOld = isAfter(store.lastMessage(id), last_message_id) && store.lastSeq(id) > last_seq;
      if (!isCountOld) fill.counts(post);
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

type Change = Pick<Channel, "name" | "applied_tags" | "flags" | "closed" | "duplicate_of"> & {
  archived?: boolean;
  locked?: boolean;
};

/** Changes a post, and shows it at once. Answers whether it worked. */
export function changePost({ id }: Channel, body: Change): Promise<boolean> {
  const { archived, locked, ...fields } = body;
  const state = { ...(archived !== undefined && { archived }), ...(locked !== undefined && { locked }) };
  // Archiving closes a post, unless the change says otherwise.
  const shown = { ...(archived !== undefined && { closed: archived }), ...fields };
  return update(threadPatch(id, shown, state), () => client.api.patch(`/channels/${id}`, body));
}

/** Marks a message as a post's answer, or with null none. */
export function setAnswer(post: Channel, message: Id | null): Promise<boolean> {
  const path = `/channels/${post.id}/answer` as const;
  return update(client.store.channels.patch(post.id, { answer_id: message }), () =>
    message ? client.api.put(path, { message_id: message }) : client.api.delete(path),
  );
}

function update(patch: Patch<Channel>, request: () => Promise<unknown>): Promise<boolean> {
  return tryOrToast(getStrings(postStrings).notChanged, () => change([patch], request));
}
