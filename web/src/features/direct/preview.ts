import { type RefObject, useEffect } from "react";
import { directStrings } from "strings/direct";
import { messageStrings } from "strings/message";
import { getStrings } from "../../core/i18n/strings";
import { daysBetween, formatDay, formatShortDate, formatTime, now } from "../../core/i18n/times";
import { type Channel, ChannelType, isUserMessage, type Message } from "../../core/model/types";
import { messageBody } from "../../core/notifications/message-body";
import { client } from "../../core/start";
import { shownMessage } from "../../core/store/shown-message";
import { useValue } from "../../ui/value";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { authorName, isBlocked } from "../messages/author";
import { sentence } from "../messages/system";
import { lastMessages, visibleRows } from "./last-message-loader";

/** A conversation's last message as one line of plain text, with its time. It is loaded and given only while the row is on the screen. */
export function usePreview(channel: Channel, row: RefObject<HTMLElement>, isWanted = true) {
  const { id } = channel;
  useEffect(() => {
    if (!row.current || !isWanted) return;
    const observer = new IntersectionObserver((entries) =>
      entries.at(-1)?.isIntersecting ? visibleRows.put(id, id) : visibleRows.delete(id),
    );
    observer.observe(row.current);
    return () => {
      observer.disconnect();
      visibleRows.delete(id);
    };
  }, [id, row, isWanted]);
  return useValue(() => {
    const message = visibleRows.get(channel.id) && lastMessages.get(channel.id);
    if (!message) return undefined;
    const { timestamp } = message;
    return { text: lineOf(message, channel), time: formatBriefly(Date.parse(timestamp)), timestamp };
  }, [channel]);
}

function lineOf(message: Message, channel: Channel): string {
  const t = getStrings(messageStrings);
  if (isBlocked(message.author.id)) return t.blocked(1);
  if (!isUserMessage(message)) return sentence(message, undefined);
  const text = messageBody(shownMessage(client.store, message), (source) => excerpt(source, namesIn(undefined)));
  if (message.author.id === client.store.me.get()?.id) return t.said({ name: getStrings(directStrings).you, text });
  return channel.type === ChannelType.direct ? text : t.said({ name: authorName(message, undefined), text });
}

/** "17:04", "Yesterday", "17/12/2026" */
function formatBriefly(time: number): string {
  const days = daysBetween(time, now.get());
  return days <= 0 ? formatTime(time) : days === 1 ? formatDay(time) : formatShortDate(time);
}
