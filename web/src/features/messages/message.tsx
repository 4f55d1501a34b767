import { memo, type ReactNode, useId, useState } from "react";
import { messageWords } from "words/message";
import { isEphemeral } from "../../core/history/ephemeral";
import { words } from "../../core/i18n/strings";
import { clock, fullDate } from "../../core/i18n/times";
import { type Id, isByWebhook, type Message, MessageType } from "../../core/model/types";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { lazily, Part } from "../../ui/boundary";
import { Icon } from "../../ui/icon";
import { useWords } from "../../ui/strings";
import { tinted } from "../../ui/tint";
import { useValue } from "../../ui/value";
import { personButton } from "../avatars/user-handlers";
import { Attachments } from "../files/attachments";
import { Markdown } from "../markdown/markdown";
import { Slot } from "../slots/slots";
import { authorFace, authorName, isBlocked } from "./author";
import { useRoom } from "./channel-context";
import { usePress } from "./context-menu";
import { EditField } from "./edit";
import { Embeds } from "./embeds";
import { Forwarded } from "./forwarded";
import { isSpoken } from "./permissions";
import { Reactions } from "./reactions";
import { Answered } from "./reply-preview";
import { SystemLine } from "./system";

const Actions = lazily(() => import("./lazy").then((later) => later.Actions));
const Complaint = lazily(() => import("./lazy").then((later) => later.Complaint));

interface MessageViewProps {
  message: Message;
  /** It goes on under the name above. */
  goesOn: boolean;
  /** A jump has led to it. */
  isTarget: boolean;
  isEdited: boolean;
  /** The text that an edit starts with, if not the message's own. */
  editText?: string | undefined;
}

/** A message, with all that can be done to it. */
export const MessageView = memo(function MessageView(props: MessageViewProps) {
  const { message, isTarget } = props;
  const room = useRoom();
  const id = useId();
  const me = useValue(() => client.store.me.get()?.id, []);
  const [isOver, setOver] = useState(false);
  const [hasFocus, setFocus] = useState(false);
  const { at, close, press } = usePress();
  const calls = useValue(() => isCalledBy(message, room.guild), [message, room.guild]);
  const isOwn = me === message.author.id && !isByWebhook(message);
  const wasSaid = isSpoken(message);
  const goesOn = props.goesOn && wasSaid;
  const names = ["message", goesOn && "next", calls && "calls", isTarget && "target", !wasSaid && "system"];
  return (
    <article
      {...press}
      className={names.filter(Boolean).join(" ")}
      data-focus
      data-message={message.id}
      tabIndex={-1}
      aria-labelledby={`${id}who ${id}time`}
      aria-describedby={`${id}text`}
      // A row that comes in under a resting pointer hears that it is over it, which React does not count as entering.
      onPointerOver={(event) => event.pointerType === "mouse" && setOver(true)}
      onPointerLeave={() => setOver(false)}
      onFocus={() => setFocus(true)}
      onBlur={(event) => {
        if (!event.currentTarget.contains(event.relatedTarget)) setFocus(false);
      }}
    >
      <Part of={message.edited_timestamp ?? ""}>
        {wasSaid ? <Spoken {...props} id={id} goesOn={goesOn} /> : <SystemLine message={message} id={id} />}
      </Part>
      {message.pinned && (
        <span className="pin-mark" role="img" aria-label={words(messageWords).isPinned}>
          <Icon name="pin" />
        </span>
      )}
      {(isOver || hasFocus || at) && !props.isEdited && !isEphemeral(message) && (
        <Part>
          <Actions message={message} isOwn={isOwn} isOver={isOver} hasFocus={hasFocus} at={at} onClose={close} />
        </Part>
      )}
    </article>
  );
});

/** Whether a message calls the person: by name, by role, or as one of all. */
function isCalledBy(message: Message, guild: Id | undefined): boolean {
  const me = client.store.me.get()?.id;
  if (!me || message.author.id === me || isBlocked(message.author.id)) return false;
  if (message.mention_everyone || message.mentions.some(({ id }) => id === me)) return true;
  if (!guild || message.mention_roles.length === 0) return false;
  const roles = client.store.members(guild).get(me)?.roles ?? [];
  return message.mention_roles.some((role) => roles.includes(role));
}

function Spoken({ message, id, goesOn, isEdited, editText }: MessageViewProps & { id: string }) {
  const room = useRoom();
  const words = useWords(messageWords);
  const time = Date.parse(message.timestamp);
  const hasComplaint = useValue(() => client.outbox.complaint(message.id) !== null, [message.id]);
  return (
    <>
      {message.type === MessageType.reply && <Answered message={message} />}
      {message.interaction && (
        <p className="reply">
          <span>
            {words.used({
              name: authorName({ author: message.interaction.user }, room.guild),
              command: (message.type === MessageType.menuCommand ? "" : "/") + message.interaction.name,
            })}
          </span>
        </p>
      )}
      {goesOn ? <Time id={id} time={time} /> : <AuthorFace message={message} />}
      <div>
        {goesOn ? (
          <Author message={message} id={id} isHidden />
        ) : (
          <div className="who">
            <Author message={message} id={id} />
            {(message.author.bot || isByWebhook(message)) && (
              <span className="tag">{isByWebhook(message) ? words.webhook : words.bot}</span>
            )}
            <Time id={id} time={time} />
          </div>
        )}
        <div id={`${id}text`}>
          {isEdited ? (
            <EditField message={message} text={editText} />
          ) : (
            message.content && (
              <Markdown
                text={message.content}
                guild={room.guild}
                everyone={message.mention_everyone}
                end={message.edited_timestamp && <Edited time={Date.parse(message.edited_timestamp)} />}
              />
            )
          )}
          {message.message_snapshots && <Forwarded message={message} />}
          {message.attachments.length > 0 && <Attachments files={message.attachments} />}
          {message.embeds.length > 0 && <Embeds embeds={message.embeds} />}
        </div>
        <Slot name="message" props={{ message, guild: room.guild }} />
        {isEphemeral(message) && (
          <p className="state">
            <span>{words.onlyYou}</span>
            <button type="button" onClick={() => client.foresee("MESSAGE_DELETE", message)}>
              {words.dismiss}
            </button>
          </p>
        )}
        {message.reactions && message.reactions.length > 0 && <Reactions message={message} />}
        {hasComplaint && (
          <Part>
            <Complaint message={message} />
          </Part>
        )}
      </div>
    </>
  );
}

function Time({ id, time }: { id: string; time: number }) {
  const text = useValue(() => clock(time), [time]);
  return (
    <time id={`${id}time`} dateTime={new Date(time).toISOString()} title={fullDate(time)}>
      {text}
    </time>
  );
}

function Edited({ time }: { time: number }): ReactNode {
  const words = useWords(messageWords);
  return (
    <small className="edited" title={words.editedAt(fullDate(time))}>
      {` (${words.edited})`}
    </small>
  );
}

function AuthorFace({ message }: { message: Message }) {
  const room = useRoom();
  const words = useWords(messageWords);
  const face = useValue(() => authorFace(message, room.guild), [message, room.guild]);
  const name = useValue(() => authorName(message, room.guild), [message, room.guild]);
  if (isByWebhook(message)) return <Face user={face} />;
  return (
    // Who reads by keyboard has the name beside it, which does the same.
    <button
      type="button"
      tabIndex={-1}
      className="author-face"
      aria-label={words.profile(name)}
      {...personButton(message.author.id, room.guild)}
    >
      <Face user={face} />
    </button>
  );
}

function Author({ message, id, isHidden = false }: { message: Message; id: string; isHidden?: boolean }) {
  const room = useRoom();
  const name = useValue(() => authorName(message, room.guild), [message, room.guild]);
  const color = useValue(
    () => (isByWebhook(message) ? 0 : client.store.colorOf(message.author.id, room.guild)),
    [message, room.guild],
  );
  if (isHidden) {
    return (
      <span hidden id={`${id}who`}>
        {name}
      </span>
    );
  }
  const { className = "", style } = tinted(color);
  if (isByWebhook(message)) {
    return (
      <b id={`${id}who`} dir="auto">
        {name}
      </b>
    );
  }
  return (
    <button
      type="button"
      id={`${id}who`}
      className={`author ${className}`}
      style={style}
      dir="auto"
      {...personButton(message.author.id, room.guild)}
    >
      {name}
    </button>
  );
}
