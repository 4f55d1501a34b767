import { messageWords } from "words/message";
import type { Message } from "../../core/model/types";
import { textOf } from "../../core/model/types";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { brief } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { authorName, isBlocked } from "./author";
import { useRoom } from "./channel-context";

/** The message that another one answers, on a line above it; a press leads to it. */
export function Answered({ message }: { message: Message }) {
  const room = useRoom();
  const words = useWords(messageWords);
  const answered = message.referenced_message;
  const name = useValue(() => answered && authorName(answered, room.guild), [answered, room.guild]);
  const text = useValue(() => answered && brief(textOf(answered), namesIn(room.guild)), [answered, room.guild]);
  const isHidden = useValue(() => answered && isBlocked(answered.author.id), [answered]);
  if (!answered || isHidden) return <p className="reply">{answered ? words.blocked(1) : words.gone}</p>;
  return (
    <button type="button" className="reply" title={words.toAnswered} onClick={() => room.jumpTo(answered.id)}>
      <span className="hidden">{words.answered}</span>
      <b dir="auto">{name}</b>
      <span dir="auto">{text || words.filesOnly}</span>
    </button>
  );
}
