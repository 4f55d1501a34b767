import { useEffect, useRef, useState } from "react";
import { searchStrings } from "strings/search";
import { subscribe } from "../../core/event-bus";
import { type Id, isThread, type Message } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { MessageCard, useChannel } from "../message-card/card";
import { highlightPattern } from "./query";

interface HitProps {
  message: Message;
  guild: Id | undefined;
  /** The search. */
  text: string;
  /** The person comes back from this hit. */
  isReturnedTo: boolean;
  onOpen(): void;
}

/** The flag of a message at which a thread was started. The thread has the message's id. */
const hasThread = 32;

/** One message that was found, and the link to its place. */
export function Hit({ message, guild, text, isReturnedTo, onOpen }: HitProps) {
  const t = useStrings(searchStrings);
  const id = message.channel_id;
  const channel = useChannel(id);
  const started = useChannel(message.flags & hasThread ? message.id : undefined);
  // The words may stand in the title alone.
  const title = isThread(channel) ? channel?.name : started?.name;
  const place = useValue(() => (channel ? client.store.titleOf(channel) : ""), [channel]);
  const body = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the title arrives later, and is marked too
  useEffect(() => (body.current ? mark(body.current, text) : undefined), [text, title]);
  const isGone = useIsGone(message, isThread(channel) ? channel?.parent_id : undefined);
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (isReturnedTo) link.current?.focus();
  }, [isReturnedTo]);
  if (isGone) return null;
  return (
    <li className="search-hit">
      <MessageCard message={message} guild={guild} title={title} bodyRef={body} />
      <Link
        className="button quiet"
        to={channelPath(guild ? { id, guild_id: guild } : { id }, message.id)}
        onClick={onOpen}
        ref={link}
      >
        {guild && channel?.name ? t.showIn(place) : t.show}
      </Link>
    </li>
  );
}

/** Whether the message was deleted since the search, or its channel or a thread's parent went out of reach. */
function useIsGone({ id, channel_id: channel }: Message, parent: Id | null | undefined): boolean {
  const [isGone, setGone] = useState(false);
  useEffect(() => {
    const ifAmong = (own: readonly unknown[]) => (d: { id?: Id; ids?: Id[] }) =>
      (d.ids ?? [d.id]).some((one) => own.includes(one)) && setGone(true);
    const [onMessage, onChannel] = [ifAmong([id]), ifAmong([channel, parent])];
    return subscribe({
      MESSAGE_DELETE: onMessage,
      MESSAGE_DELETE_BULK: onMessage,
      CHANNEL_DELETE: onChannel,
      THREAD_DELETE: onChannel,
    });
  }, [id, channel, parent]);
  return isGone;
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
