import type { Id } from "../../core/model/types";
import type { Draft } from "../../core/outbox/outbox";
import { client } from "../../core/start";

/** Sets or clears the message that a channel's draft replies to. The text stays. */
export function setReply(channel: Id, reply: Draft["reply"]): void {
  const { content, files } = client.drafts.get(channel);
  client.drafts.set(channel, { content, files, ...(reply && { reply }) });
}
