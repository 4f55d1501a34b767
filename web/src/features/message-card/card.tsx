import { type ReactNode, type Ref, useState } from "react";
import { messageStrings } from "strings/message";
import { noticeStrings } from "strings/notice";
import { serverNow } from "../../core/clock";
import { daysBetween, formatDateTime, formatDay, formatTime } from "../../core/i18n/times";
import { summaryOf } from "../../core/model/summary";
import {
  type Channel,
  type Id,
  isByWebhook,
  isUserMessage,
  type Message,
  RelationshipType,
  suppressEmbedsFlag,
  textOf,
} from "../../core/model/types";
import { channelQuery } from "../../core/query/common";
import { client } from "../../core/start";
import { shownMessage } from "../../core/store/shown-message";
import { Avatar } from "../../ui/avatar";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Attachments } from "../files/attachments";
import { fileOf } from "../files/embed-file";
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
  /** Shows the text in another way, such as an excerpt. */
  renderText?(text: string): ReactNode;
}

/** A message outside its channel, as in search, pins and the inbox. That of a blocked person is folded. */
export function MessageCard({ message: whole, guild, title, bodyRef, renderText }: CardProps) {
  const message = useValue(() => shownMessage(client.store, whole), [whole]);
  const channel = useChannel(message.channel_id);
  const isGated = useValue(() => client.store.isAgeGated(channel), [channel]);
  const { ageRestricted, hiddenCopy } = useStrings(noticeStrings);
  const t = useStrings(messageStrings);
  const { author } = message;
  // Its list hears of an edit or a deletion only while the channel is watched.
  useWatch(message.channel_id);
  const face = useValue(
    () => (isByWebhook(message) ? author : client.store.displayUser(author, guild)),
    [message, author, guild],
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
  if (message.redacted) return <p className="message-card withheld">{hiddenCopy}</p>;
  if (isBlocked && !isUnfolded) return <div className="message-card">{toggle}</div>;
  const forwarded = message.message_snapshots?.[0]?.message;
  const body = { ...message, ...forwarded };
  const embeds = (body.flags | message.flags) & suppressEmbedsFlag ? [] : body.embeds;
  const shown = [
    isUserMessage(message) ? textOf(body) : summaryOf(message),
    message.content && message.poll?.question.text,
    ...embeds.flatMap(({ type, title, description, fields = [] }) => [
      title,
      description,
      // The fields of the server's own embeds are for programs.
      ...(type === "rich" ? fields.map(({ name, value }) => `**${name}** ${value}`) : []),
    ]),
  ];
  const text = shown.filter(Boolean).join("\n");
  const pictures = embeds.flatMap(
    ({ type = "", image, thumbnail }) => fileOf(/^(image|gifv)$/.test(type) ? thumbnail : image) ?? [],
  );
  const time = Date.parse(message.timestamp);
  return (
    <div className="message-card">
      {toggle}
      <p className="message-card-author">
        <Avatar user={face} size="tiny" />
        <b dir="auto">{face.global_name || face.username}</b>
        <time dateTime={message.timestamp}>
          {daysBetween(time, serverNow()) < 2 ? `${formatDay(time)}, ${formatTime(time)}` : formatDateTime(time)}
        </time>
      </p>
      <div ref={bodyRef}>
        {title && (
          <p className="message-card-title" dir="auto">
            <Icon name="thread" />
            {title}
          </p>
        )}
        {forwarded && <small>{t.forwarded}</small>}
        {renderText?.(text) ?? <Markdown text={text} guild={guild} everyone={message.mention_everyone} />}
        {message.poll && (
          <ul className="message-card-poll">
            {message.poll.answers.map(({ answer_id, poll_media }) => (
              <li key={answer_id} dir="auto">
                {poll_media.text}
              </li>
            ))}
          </ul>
        )}
        <Attachments files={[...body.attachments, ...pictures]} />
        <Stickers items={body.sticker_items} />
      </div>
    </div>
  );
}

/** A channel from the store, or else from the server: the store lacks archived threads and closed DMs. */
export function useChannel(id: Id | undefined): Channel | undefined {
  return useValue(() => (id ? (client.store.channels.get(id) ?? channelQuery(id).read().data) : undefined), [id]);
}
