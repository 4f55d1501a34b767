import { useEffect, useRef, useState } from "react";
import { messageStrings } from "strings/message";
import { serverNow } from "../../core/clock";
import { getStrings } from "../../core/i18n/strings";
import { idAt, isAfter } from "../../core/model/ids";
import { summaryOf } from "../../core/model/summary";
import { type Id, isPreview, isUserMessage, type Message, suppressEmbedsFlag } from "../../core/model/types";
import { client } from "../../core/start";
import { shownMessage } from "../../core/store/shown-message";
import { useStrings } from "../../ui/strings";
import { isCovered } from "../files/kind";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { Slot } from "../slots/slots";
import { authorName, isBlocked } from "./author";
import { sentence } from "./system";

/** Messages are announced in batches, one in this time. */
const batchMs = 600;
/** Nobody can listen to more than this of a batch, so the earlier ones are only counted. */
const maxBatch = 20;

/** Says new messages of others to screen readers. The list itself is silent: there, old messages come and go while one scrolls. */
export function Announcer({ messages, guild, me }: { messages: readonly Message[]; guild: Id | undefined; me: Id }) {
  const t = useStrings(messageStrings);
  const [batch, setBatch] = useState<readonly Message[]>([]);
  const newest = useRef(idAt(serverNow()));
  const queue = useRef<Message[]>([]);
  useEffect(() => {
    const fresh = messages.slice(messages.findLastIndex(({ id }) => !isAfter(id, newest.current)) + 1);
    newest.current = fresh.at(-1)?.id ?? newest.current;
    const isPlanned = queue.current.length > 0;
    queue.current.push(...fresh.filter(({ author }) => author.id !== me && !isBlocked(author.id)));
    // A timer that began anew with each message would never end in a busy channel.
    if (!isPlanned && queue.current.length > 0) setTimeout(() => setBatch(queue.current.splice(0)), batchMs);
  }, [messages, me]);
  return (
    <div className="hidden" aria-live="polite">
      {batch.length > maxBatch && <p>{t.newBelow(batch.length)}</p>}
      {batch.slice(-maxBatch).map((message) => (
        <Announcement key={message.id} message={message} guild={guild} />
      ))}
    </div>
  );
}

function Announcement({ message, guild }: { message: Message; guild: Id | undefined }) {
  // A later change of the text would be read out again.
  const [text] = useState(() =>
    isUserMessage(message) ? describe(shownMessage(client.store, message), guild) : sentence(message, guild),
  );
  return (
    <p>
      <Slot name="notice" props={{ message, guild }}>
        {text}
      </Slot>
    </p>
  );
}

/** A message's author, text, embeds and files. Spoilers stay hidden. */
function describe(message: Message, guild: Id | undefined): string {
  const t = getStrings(messageStrings);
  const forwarded = message.message_snapshots?.[0]?.message;
  const shown = { ...message, ...forwarded };
  const embeds = shown.flags & suppressEmbedsFlag ? [] : shown.embeds.filter((embed) => !isPreview(embed));
  const texts = [
    summaryOf(shown),
    ...embeds.flatMap(({ author, title, description, fields = [] }) => [
      author?.name,
      title,
      description,
      ...fields.map(({ name, value }) => `${name}: ${value}`),
    ]),
  ];
  const parts = [
    forwarded && t.forwarded,
    ...texts.map((text) => text && excerpt(text, namesIn(guild), Infinity)),
    ...shown.attachments.map(
      (file) => !file.waveform && (isCovered(file) ? t.filesOnly : file.description || file.filename),
    ),
  ];
  return t.said({ name: authorName(message, guild), text: parts.filter(Boolean).join(", ") || t.filesOnly });
}
