import type { Ref } from "react";
import { formatDateTime } from "../../core/i18n/times";
import type { Channel, Id, Message } from "../../core/model/types";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { Icon } from "../../ui/icon";
import { useValue } from "../../ui/value";
import { Attachments } from "../files/attachments";
import { Stickers } from "../files/stickers";
import { Markdown } from "../markdown/markdown";

interface CardProps {
  message: Message;
  guild: Id | undefined;
  /** A thread's name. */
  title?: string | null | undefined;
  /** The element around title, text and files. */
  bodyRef?: Ref<HTMLDivElement>;
}

/** A message outside its channel, as search and the inbox list it. */
export function MessageCard({ message, guild, title, bodyRef }: CardProps) {
  const { author } = message;
  const face = useValue(
    () => (message.webhook_id ? author : client.store.displayUser(author, guild)),
    [message, guild],
  );
  const shown = [
    message.content,
    message.poll?.question.text,
    ...message.embeds.flatMap((embed) => [embed.title, embed.description]),
    ...(message.message_snapshots ?? []).map((snapshot) => snapshot.message.content),
  ];
  return (
    <div className="message-card">
      <p className="message-card-author">
        <Avatar user={face} size="tiny" />
        <b dir="auto">{face.global_name || face.username}</b>
        <time dateTime={message.timestamp}>{formatDateTime(Date.parse(message.timestamp))}</time>
      </p>
      <div ref={bodyRef}>
        {title && (
          <p className="message-card-title" dir="auto">
            <Icon name="thread" />
            {title}
          </p>
        )}
        <Markdown text={shown.filter(Boolean).join("\n")} guild={guild} everyone={message.mention_everyone} />
        <Attachments files={message.attachments} />
        <Stickers items={message.sticker_items} />
      </div>
    </div>
  );
}

/** A channel from the store, or else from the server: the store lacks archived threads and closed DMs. */
export function useChannel(id: Id | undefined): Channel | undefined {
  return useValue(() => {
    if (!id) return undefined;
    const fetch = (signal: AbortSignal) => client.api.get<Channel>(`/channels/${id}`, {}, signal);
    return client.store.channels.get(id) ?? client.queries.get(`thread/${id}`, fetch).data;
  }, [id]);
}
