import { noticeStrings } from "strings/notice";
import { getStrings } from "../i18n/strings";
import type { Message } from "../model/types";
import type { Store } from "./store";

/** A message without what must not show or load unasked. Read it inside `useValue`. */
export function shownMessage(store: Store, message: Message): Message {
  const source = message.message_snapshots && message.message_reference;
  if (source && store.mayBeAgeGated(source.channel_id, source.guild_id)) {
    const content = `${getStrings(noticeStrings).ageRestricted} · <#${source.channel_id}>`;
    const notice = { content, attachments: [], embeds: [], timestamp: message.timestamp, flags: 0 };
    return { ...message, message_snapshots: [{ message: notice }] };
  }
  if (!store.channels.get(message.channel_id)?.is_message_request) return message;
  // The proxy would call the sender's site at the moment when the request is opened.
  return JSON.parse(JSON.stringify(message, (key, value) => (key.startsWith("proxy_") ? undefined : value)));
}
