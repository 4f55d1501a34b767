import { markdownStrings } from "strings/markdown";
import { noticeStrings } from "strings/notice";
import { pushNoticeStrings } from "strings/pushNotice";
import { getStrings } from "../i18n/strings";
import { formatTimestamp } from "../i18n/times";

// The words of a notification, for the page and the service worker. examples.json keeps the server in step.

/** A part of a push's text that depends on the language or the time zone (docs/api/push.md). */
export interface Phrase {
  readonly text: string;
  readonly type: string;
  readonly value?: number;
  readonly style?: string;
}

export const pushWords = () => getStrings(pushNoticeStrings);

/** "Ada · #general · Club (3)" */
export function notificationTitle(parts: readonly (string | null | undefined)[], count = 1): string {
  return parts.filter(Boolean).join(" · ") + (count > 1 ? ` (${count > 99 ? "99+" : count})` : "");
}

/** A push's text as the page would have worded it. */
export function pushBody(text: string, phrases: readonly Phrase[] = []): string {
  let [done, rest] = ["", text];
  for (const phrase of phrases) {
    const at = rest.indexOf(phrase.text);
    if (at < 0) break;
    done += rest.slice(0, at) + translate(phrase);
    rest = rest.slice(at + phrase.text.length);
  }
  return (done + rest).replaceAll("▮▮▮", "▒▒▒");
}

function translate({ text, type, value = 0, style = "f" }: Phrase): string {
  switch (type) {
    case "time":
      return formatTimestamp(value, style);
    case "photos":
    case "videos":
    case "files":
      return pushWords()[type](value);
    case "sticker":
      return getStrings(noticeStrings).sticker(text);
    case "voice":
      return getStrings(noticeStrings).voice;
    case "age_restricted":
      return getStrings(noticeStrings).ageRestricted;
    case "message_moved":
      return getStrings(noticeStrings).messageMoved;
    case "deleted_role":
      return `@${getStrings(markdownStrings).deletedRole}`;
    case "hidden_channel":
      return `#${getStrings(markdownStrings).hiddenChannel}`;
    default:
      return text;
  }
}

/** The outline that Android shows in its status bar. */
export const statusIcon = "/icon-badge.png";

/** The buttons of a message's notification. Only a service worker's notification may have any. */
export function messageActions() {
  const t = pushWords();
  return [
    { action: "reply", type: "text", title: t.reply },
    { action: "read", title: t.markRead },
  ];
}
