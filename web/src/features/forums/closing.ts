import { forumStrings } from "strings/forum";
import { postStrings } from "strings/post";
import { getStrings } from "../../core/i18n/strings";
import { isPinned, pinnedFlag } from "../../core/model/forum";
import { Permission } from "../../core/model/permissions";
import type { Channel, Id } from "../../core/model/types";
import { Computed } from "../../core/reactive";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { toast, tryOrToast } from "../../ui/toast";
import { changePost } from "./requests";

/** The next post opens after a closing, so a toast says what has happened. It replaces the last one, which has the same text. */
function offerUndo(post: Channel, note?: Id): void {
  const t = getStrings(forumStrings);
  const { closed = false, duplicate_of = null } = post;
  const archived = post.thread_metadata?.archived ?? false;
  const run = async () => {
    // Closing also unpins.
    const isBack = await changePost(post, {
      archived,
      closed,
      duplicate_of,
      ...(isPinned(post) && { flags: pinnedFlag }),
    });
    if (!isBack || !note) return;
    await tryOrToast(getStrings(postStrings).notChanged, () =>
      client.api.delete(`/channels/${post.id}/messages/${note}`),
    );
  };
  // At the bottom it would cover the next question.
  toast(t.closed, { label: t.undo, run, isAtTop: true });
}

/** Waits for the replies that are on their way, because a message reopens a post. */
function repliesSent(id: Id): Promise<void> {
  const isSending = new Computed(() => client.outbox.pending(id).some(({ state }) => state !== "failed"));
  return new Promise((done) => {
    if (!isSending.get()) return done();
    const stop = isSending.subscribe(() => {
      if (isSending.get()) return;
      stop();
      done();
    });
  });
}

export async function closePost({ id }: Channel): Promise<void> {
  await repliesSent(id);
  const post = client.store.channels.peek(id);
  if (post && !post.closed && (await changePost(post, { archived: true }))) offerUndo(post);
}

/** Answers whether it worked. A reply with the link goes first, because only a message makes the post unread for its author. */
export async function closeAsDuplicate(post: Channel, original: Channel): Promise<boolean> {
  const t = getStrings(postStrings);
  const { store, api } = client;
  await repliesSent(post.id);
  let note: Id | undefined;
  if (post.owner_id !== store.me.get()?.id && store.permissions({ channel: post.id }) & Permission.sendMessages) {
    // Not the original's title, which the author may have no right to read.
    const label = original.answer_id ? t.toAnswer : t.original;
    const link = location.origin + channelPath(original, original.answer_id ?? undefined);
    const content = `${t.askedBefore} [${label}](${link})`;
    const send = async () => {
      note = (await api.post(`/channels/${post.id}/messages`, { content })).id;
    };
    if (!(await tryOrToast(t.notChanged, send))) return false;
  }
  const isClosed = await changePost(post, { archived: true, duplicate_of: original.id });
  if (isClosed) offerUndo(post, note);
  return isClosed;
}
