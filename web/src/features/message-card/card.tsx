import { type Ref, useState } from "react";
import { messageStrings } from "strings/message";
import { noticeStrings } from "strings/notice";
import { formatDateTime } from "../../core/i18n/times";
import { type Channel, type Id, isByWebhook, type Message, RelationshipType, textOf } from "../../core/model/types";
import { client } from "../../core/start";
import { shownMessage } from "../../core/store/shown-message";
import { Avatar } from "../../ui/avatar";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Attachments } from "../files/attachments";
import { Stickers } from "../files/stickers";
import { Markdown } from "../markdown/markdown";
import { useWatch } from "./use-watch";

interface CardProps {
  message: Message;
  guild: Id | undefined;
  /** A thread's name. */
  title?: string | null | undefined;
  /** The element around title, text and files. */
  bodyRef?: Ref<HTMLDivElement>;
}

/** A message outside its channel, as in search, pins and the inbox. That of a blocked person is folded. */
export function MessageCard({ message: whole, guild, title, bodyRef }: CardProps) {
  const message = useValue(() => shownMessage(client.store, whole), [whole]);
  const channel = useChannel(message.channel_id);
  const isGated = useValue(() => client.store.isAgeGated(channel), [channel]);
  const { ageRestricted } = useStrings(noticeStrings);
  const t = useStrings(messageStrings);
  const { author } = message;
  // Its list hears of an edit or a deletion only while the channel is watched.
  useWatch(message.channel_id);
  const face = useValue(
    () => (isByWebhook(message) ? author : client.store.displayUser(author, guild)),
    [message, guild],
  );
  const isBlocked = useValue(
    () => client.store.relationships.get(author.id)?.type === RelationshipType.blocked,
    [author.id],
  );
  const [isUnfolded, setUnfolded] = useState(false);
  const toggle = isBlocked && (
    <button type="button" className="blocked" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
      {t.blocked(1)} <b>{isUnfolded ? t.hide : t.show}</b>
    </button>
  );
  // An archived thread has to be fetched before its age restriction is known.
  if (!channel || isGated) return <p className="message-card withheld">{isGated ? ageRestricted : t.loading}</p>;
  if (isBlocked && !isUnfolded) return <div className="message-card">{toggle}</div>;
  const shown = [
    textOf(message),
    message.content && message.poll?.question.text,
    ...message.embeds.flatMap((embed) => [embed.title, embed.description]),
    ...(message.message_snapshots ?? []).map((snapshot) => textOf(snapshot.message)),
  ];
  return (
    <div className="message-card">
      {toggle}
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
