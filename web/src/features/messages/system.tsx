import { clock, fullDate } from "../../core/language/times";
import { type Message, MessageType } from "../../core/model/types";
import { Icon } from "../../ui/icon";
import { useValue } from "../../ui/value";
import { useWords } from "../../ui/words";
import { authorName } from "./person";
import { useRoom } from "./room";
import { messageWords } from "./words";

/** A line for a channel event that nobody wrote, such as a join or a pin. */
export function SystemLine({ message, id }: { message: Message; id: string }) {
  const room = useRoom();
  const words = useWords(messageWords);
  const name = useValue(() => authorName(message, room.guild), [message.author, room.guild]);
  const time = Date.parse(message.timestamp);
  const pinned = message.type === MessageType.pin ? message.message_reference?.message_id : undefined;
  const say =
    message.type === MessageType.join ? words.joined : message.type === MessageType.pin ? words.pinned : words.changed;
  return (
    <>
      <Icon
        name={message.type === MessageType.join ? "personAdd" : message.type === MessageType.pin ? "pin" : "info"}
      />
      <p>
        <span id={`${id}who`} dir="auto">
          {say(name)}
        </span>
        {pinned && (
          <button type="button" className="link" onClick={() => room.jumpTo(pinned)}>
            {words.toPinned}
          </button>
        )}
        <time id={`${id}time`} dateTime={message.timestamp} title={fullDate(time)}>
          {clock(time)}
        </time>
        <span className="hidden" id={`${id}text`} />
      </p>
    </>
  );
}
