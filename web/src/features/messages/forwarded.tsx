import { messageStrings } from "strings/message";
import { type Message, suppressEmbedsFlag } from "../../core/model/types";
import { useStrings } from "../../ui/strings";
import { Attachments } from "../files/attachments";
import { Stickers } from "../files/stickers";
import { Markdown } from "../markdown/markdown";
import { Embeds } from "./embeds";

/** The content of a forwarded message. If that is itself a forward, this shows the content it carries. */
export function Forwarded({ message }: { message: Message }) {
  const t = useStrings(messageStrings);
  const { content, attachments, embeds, sticker_items, flags } = message.message_snapshots?.[0]?.message ?? message;
  return (
    <blockquote className="forwarded">
      <small>{t.forwarded}</small>
      {content && <Markdown text={content} />}
      <Attachments files={attachments ?? []} />
      <Stickers items={sticker_items} />
      {!((flags | message.flags) & suppressEmbedsFlag) && <Embeds embeds={embeds ?? []} />}
    </blockquote>
  );
}
