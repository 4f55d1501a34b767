import { messageStrings } from "strings/message";
import { getStrings } from "../../core/i18n/strings";
import { formatDuration } from "../../core/i18n/times";
import { type Id, type Message, MessageType } from "../../core/model/types";
import { client } from "../../core/start";
import { Icon, type IconName } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { userButtonProps } from "../avatars/user-handlers";
import { Slot } from "../slots/slots";
import { authorName } from "./author";
import { useChannelContext } from "./channel-context";
import { HiddenCopy } from "./hidden-copy";
import { Time } from "./time";

const icons: Record<number, IconName> = {
  [MessageType.call]: "call",
  [MessageType.join]: "personAdd",
  [MessageType.pin]: "pin",
  [MessageType.autoMod]: "shield",
};

/** A line for a channel event that nobody wrote, such as a join or a pin. */
export function SystemLine({ message, id }: { message: Message; id: string }) {
  const context = useChannelContext();
  const t = useStrings(messageStrings);
  const text = useValue(() => sentence(message, context.guild), [message, context.guild]);
  const time = Date.parse(message.timestamp);
  const isAboutAuthor = message.type === MessageType.join || message.type === MessageType.autoMod;
  const pinned = message.type === MessageType.pin ? message.message_reference?.message_id : undefined;
  return (
    <>
      <Icon name={icons[message.type] ?? "info"} />
      <p>
        <span id={`${id}who`} dir="auto">
          <Slot name="notice" props={{ message, guild: context.guild }}>
            {isAboutAuthor ? (
              <button type="button" className="about" {...userButtonProps(message.author.id, context.guild)}>
                {text}
              </button>
            ) : (
              text
            )}
          </Slot>
        </span>
        {pinned && (
          <button type="button" className="link" onClick={() => context.jumpTo(pinned)}>
            {t.toPinned}
          </button>
        )}
        <Time id={id} time={time} />
        <span className="hidden" id={`${id}text`} />
      </p>
      <HiddenCopy message={message} />
      <Slot name="message" props={{ message, guild: context.guild }} />
    </>
  );
}

export function sentence(message: Message, guild: Id | undefined): string {
  const t = getStrings(messageStrings);
  const name = authorName(message, guild);
  if (message.type === MessageType.call) return callSentence(message, name);
  const [author = message.author] = message.mentions;
  const other = authorName({ author }, guild);
  const sentences: Record<number, string> = {
    [MessageType.added]: t.added({ name, other }),
    [MessageType.removed]: author.id === message.author.id ? t.left(name) : t.removed({ name, other }),
    [MessageType.renamed]: message.content && t.renamed({ name, title: message.content }),
    [MessageType.icon]: t.newIcon(name),
    [MessageType.pin]: t.pinned(name),
    [MessageType.join]: t.joined(name),
    [MessageType.autoMod]: t.flagged(name),
    [MessageType.thread]: t.startedThread(name),
    [MessageType.messageMoved]: t.movedMessage({ name, other }),
  };
  return sentences[message.type] || t.changed(name);
}

function callSentence({ call, timestamp }: Message, name: string): string {
  const t = getStrings(messageStrings);
  if (!call?.ended_timestamp) return t.startedCall(name);
  const seconds = (Date.parse(call.ended_timestamp) - Date.parse(timestamp)) / 1000;
  const unit = seconds < 60 ? 1 : seconds < 7200 ? 60 : 3600;
  const length = formatDuration(Math.max(1, Math.round(seconds / unit)) * unit);
  const isMissed = ![...call.participants, ...(call.declined ?? [])].includes(client.store.me.get()?.id ?? "");
  return (isMissed ? t.missedCall : t.endedCall)({ name, length });
}
