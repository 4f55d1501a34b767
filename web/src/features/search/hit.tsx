import { useEffect, useRef } from "react";
import { searchStrings } from "strings/search";
import { formatDateTime } from "../../core/i18n/times";
import type { Id, Message } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Attachments } from "../files/attachments";
import { Markdown } from "../markdown/markdown";
import { termsOf } from "./query";

interface HitProps {
  message: Message & { poll?: { question: { text?: string } } };
  guild: Id | undefined;
  /** The search. */
  text: string;
  onClose(): void;
}

/** One message that was found, and the link to its place. */
export function Hit({ message, guild, text, onClose }: HitProps) {
  const t = useStrings(searchStrings);
  const { author, channel_id: id } = message;
  const face = useValue(
    () => (message.webhook_id ? author : client.store.displayUser(author, guild)),
    [message, guild],
  );
  const channel = useValue(() => client.store.channels.get(id)?.name, [id]);
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => (body.current ? mark(body.current, text) : undefined), [text]);
  const shown = [
    message.content,
    message.poll?.question.text,
    ...message.embeds.flatMap((embed) => [embed.title, embed.description]),
    ...(message.message_snapshots ?? []).map((snapshot) => snapshot.message.content),
  ];
  // On a narrow screen the panel would cover the message.
  const reveal = () => matchMedia("(max-width: 1100px)").matches && onClose();
  return (
    <li className="search-hit">
      <p className="search-author">
        <Avatar user={face} size="tiny" />
        <b dir="auto">{face.global_name || face.username}</b>
        <time dateTime={message.timestamp}>{formatDateTime(Date.parse(message.timestamp))}</time>
      </p>
      <div ref={body}>
        <Markdown text={shown.filter(Boolean).join("\n")} guild={guild} />
        <Attachments files={message.attachments} />
      </div>
      <Link
        className="button quiet"
        to={channelPath(guild ? { id, guild_id: guild } : { id }, message.id)}
        onClick={reveal}
      >
        {guild && channel ? t.showIn(channel) : t.show}
      </Link>
    </li>
  );
}

/** Highlights the searched words without changing React's elements. Returns the function that undoes it. */
function mark(element: Element, text: string): (() => void) | undefined {
  const wanted = termsOf(text).flatMap(({ filter, value }) => (!filter && value.match(/[\p{L}\p{N}]+/gu)) || []);
  if (wanted.length === 0 || !CSS.highlights) return undefined;
  const pattern = new RegExp(wanted.map((word) => (/^\w+$/.test(word) ? `\\b${word}\\b` : word)).join("|"), "giu");
  const highlight = CSS.highlights.get("search") ?? new Highlight();
  CSS.highlights.set("search", highlight);
  const ranges: StaticRange[] = [];
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (node.parentElement?.closest(".spoiler")) continue;
    for (const { 0: word, index } of node.nodeValue?.matchAll(pattern) ?? []) {
      ranges.push(
        new StaticRange({
          startContainer: node,
          startOffset: index,
          endContainer: node,
          endOffset: index + word.length,
        }),
      );
    }
  }
  for (const range of ranges) highlight.add(range);
  return () => {
    for (const range of ranges) highlight.delete(range);
  };
}
