import { useEffect, useRef } from "react";
import { searchStrings } from "strings/search";
import { type Id, isThread, type Message } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { MessageCard, useChannel } from "../message-card/card";
import { highlightPattern } from "./query";

interface HitProps {
  message: Message;
  guild: Id | undefined;
  /** The search. */
  text: string;
  onClose(): void;
}

/** The flag of a message at which a thread was started. The thread has the message's id. */
const hasThread = 32;

/** One message that was found, and the link to its place. */
export function Hit({ message, guild, text, onClose }: HitProps) {
  const t = useStrings(searchStrings);
  const id = message.channel_id;
  const channel = useChannel(id);
  const started = useChannel(message.flags & hasThread ? message.id : undefined);
  // The words may stand in the title alone.
  const title = isThread(channel) ? channel?.name : started?.name;
  const body = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the title arrives later, and is marked too
  useEffect(() => (body.current ? mark(body.current, text) : undefined), [text, title]);
  // On a narrow screen the panel would cover the message.
  const reveal = () => matchMedia("(max-width: 1100px)").matches && onClose();
  return (
    <li className="search-hit">
      <MessageCard message={message} guild={guild} title={title} bodyRef={body} />
      <Link
        className="button quiet"
        to={channelPath(guild ? { id, guild_id: guild } : { id }, message.id)}
        onClick={reveal}
      >
        {guild && channel?.name ? t.showIn(channel.name) : t.show}
      </Link>
    </li>
  );
}

/** Highlights the searched words without changing React's elements. Returns the function that undoes it. */
function mark(element: Element, text: string): (() => void) | undefined {
  const pattern = highlightPattern(text);
  if (!pattern || !CSS.highlights) return undefined;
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
