import { useEffect, useRef, useState } from "react";
import { messageStrings } from "strings/message";
import { serverNow } from "../../core/clock";
import { getStrings } from "../../core/i18n/strings";
import { summaryOf } from "../../core/model/summary";
import type { Id, Message } from "../../core/model/types";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { authorName, isBlocked } from "./author";

/** In a busy channel a screen reader says the last one of what came within this time. */
const throttleMs = 600;

/** Says new messages of others to screen readers. The list itself is silent: there, old messages come and go while one scrolls. */
export function Announcer({ messages, guild, me }: { messages: readonly Message[]; guild: Id | undefined; me: Id }) {
  const [announcement, setAnnouncement] = useState("");
  const last = messages.at(-1);
  const opened = useRef(serverNow());
  const isNews =
    last && last.author.id !== me && !isBlocked(last.author.id) && Date.parse(last.timestamp) > opened.current;
  const waiting = useRef<Message | undefined>(undefined);
  useEffect(() => {
    if (!last || !isNews) return;
    const isPlanned = waiting.current !== undefined;
    waiting.current = last;
    // A timer that began anew with each message would never end in a busy channel.
    if (isPlanned) return;
    setTimeout(() => {
      const message = waiting.current ?? last;
      waiting.current = undefined;
      const text = excerpt(summaryOf(message), namesIn(guild)) || getStrings(messageStrings).filesOnly;
      setAnnouncement(getStrings(messageStrings).said({ name: authorName(message, guild), text }));
    }, throttleMs);
  }, [last, isNews, guild]);
  return (
    <div className="hidden" aria-live="polite">
      {announcement}
    </div>
  );
}
