import { messageStrings } from "strings/message";
import type { Message } from "../../core/model/types";
import { useStrings } from "../../ui/strings";
import { Attachments } from "../files/attachments";
import { Markdown } from "../markdown/markdown";
import { Embeds } from "./embeds";

/** The content of a forwarded message. If that is itself a forward, this shows the content it carries. */
export function Forwarded({ message }: { message: Message }) {
  const t = useStrings(messageStrings);
  const { content, attachments, embeds } = message.message_snapshots?.[0]?.message ?? message;
  return (
    <blockquote className="forwarded">
      <small>{t.forwarded}</small>
      {content && <Markdown text={content} />}
      <Attachments files={attachments ?? []} />
      <Embeds embeds={embeds ?? []} />
    </blockquote>
  );
}
