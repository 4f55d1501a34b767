import { noticeStrings } from "strings/notice";
import { getStrings } from "../i18n/strings";
import { type Message, MessageType, textOf, voiceFlag } from "./types";

/** What stands for a message in a reply or a notification. Empty for one of files or embeds alone. */
export function summaryOf(message: Message): string {
  const t = getStrings(noticeStrings);
  if (message.type === MessageType.messageMoved) return t.messageMoved;
  const sticker = message.sticker_items?.[0];
  return textOf(message) || (sticker ? t.sticker(sticker.name) : message.flags & voiceFlag ? t.voice : "");
}
