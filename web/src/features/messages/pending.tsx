import { memo, useId } from "react";
import { messageWords } from "words/message";
import { reason } from "../../core/i18n/error-messages";
import { clock, clockWithSeconds } from "../../core/i18n/times";
import type { Id, Message } from "../../core/model/types";
import { silentPrefix } from "../../core/outbox/built-in";
import type { Draft, Pending } from "../../core/outbox/outbox";
import { client } from "../../core/start";
import { lazily, Part } from "../../ui/boundary";
import { useWords } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { MemberFace } from "../avatars/member-avatar";
import { brief } from "../markdown/excerpt";
import { Markdown } from "../markdown/markdown";
import { namesIn } from "../markdown/names";
import { useRoom } from "./channel-context";
import { Forwarded } from "./forwarded";

const Outgoing = lazily(() => import("./lazy").then((later) => later.Outgoing));

/** A message on its way to the server. It stays until it is there or taken back, whatever happens. */
export const PendingView = memo(function PendingView({ pending, goesOn }: { pending: Pending; goesOn: boolean }) {
  const room = useRoom();
  const id = useId();
  const me = useValue(() => client.store.me.get(), []);
  const name = useValue(() => (me ? client.store.nameOf(me.id, room.guild) : ""), [me, room.guild]);
  const time = (
    <time id={`${id}time`} dateTime={new Date(pending.writtenAt).toISOString()}>
      {clock(pending.writtenAt)}
    </time>
  );
  return (
    <article
      className={goesOn ? "message next waits" : "message waits"}
      data-focus
      tabIndex={-1}
      aria-labelledby={`${id}who ${id}time`}
      aria-describedby={`${id}text`}
    >
      {pending.reply && <Answered reply={pending.reply} />}
      {goesOn ? time : me && <MemberFace guild={room.guild} user={me} />}
      <div>
        <div className={goesOn ? "hidden" : "who"}>
          <b id={`${id}who`}>{name}</b>
          {!goesOn && time}
        </div>
        <div id={`${id}text`}>
          {pending.content && <Markdown text={pending.content} guild={room.guild} />}
          {pending.forward && <Forwarded message={pending.forward} />}
          {pending.files.length > 0 && (
            <Part>
              <Outgoing files={pending.files} isSending={pending.state === "sending"} />
            </Part>
          )}
        </div>
        <State pending={pending} />
      </div>
    </article>
  );
});

function Answered({ reply }: { reply: NonNullable<Pending["reply"]> }) {
  const room = useRoom();
  const text = useValue(() => brief(reply.excerpt, namesIn(room.guild)), [reply, room.guild]);
  return (
    <p className="reply">
      <b dir="auto">{reply.author}</b>
      <span dir="auto">{text}</span>
    </p>
  );
}

function State({ pending }: { pending: Pending }) {
  const words = useWords(messageWords);
  const line = useValue(() => client.line.get().state, []);
  const hasFiles = pending.files.length > 0;
  const back = (
    <button
      type="button"
      onClick={() => {
        if (!takeBack(pending)) toast(words.tooLate);
      }}
    >
      {words.takeBack}
    </button>
  );
  if (pending.state === "failed") {
    return (
      <div className="failed" role="alert">
        <span>{words.notSent(reason(pending.error))}</span>
        <button type="button" onClick={() => client.outbox.retry(pending.key)}>
          {words.again}
        </button>
        {back}
      </div>
    );
  }
  const waits = pending.until
    ? words.waitsUntil(clockWithSeconds(pending.until))
    : line === "open"
      ? pending.state === "waits" && words.waits
      : words.waitsForLine;
  // Most messages are there before anybody could read that they are on their way.
  if (!waits && !hasFiles) return null;
  return (
    <div className="state">
      <span>{waits || words.sending}</span>
      {back}
    </div>
  );
}

/** Puts what was written back into the field, before what has been written there since. Answers false when it is too late. */
export function takeBack({ key, channel }: Pending): boolean {
  const taken = client.outbox.takeBack(key);
  if (!taken) return false;
  // A forwarded message is still in its original place.
  if (taken.forward) return true;
  const { content, files, reply } = client.drafts.get(channel);
  const answered = reply ?? answeredIn(channel, taken);
  client.drafts.set(channel, {
    content: (taken.silent ? silentPrefix : "") + [taken.content, content].filter(Boolean).join("\n"),
    files: [
      ...taken.files.flatMap(({ blob, name, type, description }) =>
        blob ? { file: new File([blob], name, { type }), ...(description && { description }) } : [],
      ),
      ...files,
    ],
    ...(answered && { reply: answered }),
  });
  return true;
}

function answeredIn(channel: Id, { reply }: Pending): Draft["reply"] {
  const message = reply && client.histories.get(channel)?.messages.find(({ id }: Message) => id === reply.message);
  return message ? { message, mention: reply.mention } : undefined;
}
