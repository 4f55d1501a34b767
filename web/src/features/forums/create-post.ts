// Posts do not use the outbox, so creating one needs a connection.

import { fill } from "../../core/fill";
import type { Channel, Id, Message } from "../../core/model/types";
import type { Draft } from "../../core/outbox/outbox";
import { newKey } from "../../core/outbox/queue";
import { client } from "../../core/start";
import { upload } from "../../core/upload";
import { sendFiles } from "../../core/uploads/send-files";

export const emptyDraft: Draft = { content: "", files: [] };

/** Creates a post with the files of the forum's draft, and then discards the draft. `onProgress` gets a share from 0 to 1. */
export async function createPost(
  forum: Id,
  { name, tags, content }: { name: string; tags: readonly Id[]; content: string },
  onProgress: (share: number) => void,
  signal: AbortSignal,
): Promise<Channel> {
  const written = client.drafts.get(forum);
  // Stored with the draft, so that sending it again after a lost response or a reload makes no second post.
  const nonce = written.post?.nonce ?? newKey();
  const draft = { ...written, post: { title: name, tags, nonce } };
  client.drafts.set(forum, draft);
  const first = { content, nonce, enforce_nonce: true };
  const fields = { name, applied_tags: tags, message: first };
  const body = (attachments: readonly object[]) => ({ ...fields, message: { ...first, attachments } });

  type Created = Channel & { message?: Message };
  const path = `/channels/${forum}/threads` as const;
  const post = await fill.newChannel(async () => {
    const { message, ...created } = await (draft.files.length > 0
      ? sendFiles<Created>(upload, { channel: forum, path, nonce, files: draft.files, body, onProgress, signal })
      : client.api.post(path, fields));
    return created;
  });
  // One's own post is no news.
  client.histories.markRead(forum, post.id);
  if (client.drafts.get(forum).post?.nonce === nonce) client.drafts.set(forum, emptyDraft);
  return post;
}
