import { useEffect, useRef, useState } from "react";
import { messageWords } from "words/message";
import { serverNow } from "../../core/clock";
import { words } from "../../core/i18n/strings";
import type { Id, Message } from "../../core/model/types";
import { textOf } from "../../core/model/types";
import { brief } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { authorName, isBlocked } from "./author";

/** In a busy channel a screen reader says the last one of what came within this time. */
const pause = 600;

/** Says new messages of others to screen readers. The list itself is silent: there, old messages come and go while one scrolls. */
export function Announcer({ messages, guild, me }: { messages: readonly Message[]; guild: Id | undefined; me: Id }) {
  const [said, setSaid] = useState("");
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
      const text = brief(textOf(message), namesIn(guild)) || words(messageWords).filesOnly;
      setSaid(words(messageWords).said({ name: authorName(message, guild), text }));
    }, pause);
  }, [last, isNews, guild]);
  return (
    <div className="hidden" aria-live="polite">
      {said}
    </div>
  );
}
