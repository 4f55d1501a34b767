import { messageWords } from "words/message";
import { words } from "../../core/i18n/strings";
import { clock, fullDate } from "../../core/i18n/times";
import { type Id, type Message, MessageType } from "../../core/model/types";
import { Icon } from "../../ui/icon";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Slot } from "../slots/slots";
import { authorName } from "./author";
import { useRoom } from "./channel-context";

/** A line for a channel event that nobody wrote, such as a join or a pin. */
export function SystemLine({ message, id }: { message: Message; id: string }) {
  const room = useRoom();
  const say = useWords(messageWords);
  const text = useValue(() => sentence(message, room.guild), [message, room.guild]);
  const time = Date.parse(message.timestamp);
  const pinned = message.type === MessageType.pin ? message.message_reference?.message_id : undefined;
  return (
    <>
      <Icon
        name={message.type === MessageType.join ? "personAdd" : message.type === MessageType.pin ? "pin" : "info"}
      />
      <p>
        <span id={`${id}who`} dir="auto">
          <Slot name="notice" props={{ message, guild: room.guild }}>
            {text}
          </Slot>
        </span>
        {pinned && (
          <button type="button" className="link" onClick={() => room.jumpTo(pinned)}>
            {say.toPinned}
          </button>
        )}
        <time id={`${id}time`} dateTime={message.timestamp} title={fullDate(time)}>
          {clock(time)}
        </time>
        <span className="hidden" id={`${id}text`} />
      </p>
      <Slot name="message" props={{ message, guild: room.guild }} />
    </>
  );
}

function sentence(message: Message, guild: Id | undefined): string {
  const say = words(messageWords);
  const name = authorName(message, guild);
  const [author = message.author] = message.mentions;
  const other = authorName({ author }, guild);
  const sentences: Record<number, string> = {
    [MessageType.added]: say.added({ name, other }),
    [MessageType.removed]: author.id === message.author.id ? say.left(name) : say.removed({ name, other }),
    [MessageType.renamed]: message.content && say.renamed({ name, title: message.content }),
    [MessageType.icon]: say.newIcon(name),
    [MessageType.pin]: say.pinned(name),
    [MessageType.join]: say.joined(name),
    [MessageType.thread]: say.startedThread(name),
  };
  return sentences[message.type] || say.changed(name);
}
