import { messageWords } from "words/message";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";

/** Who writes at this moment. */
export function Typing({ channel, guild }: { channel: Id; guild: Id | undefined }) {
  const words = useWords(messageWords);
  const names = useValue(
    () => client.store.typing(channel).map((id) => client.store.nameOf(id, guild)),
    [channel, guild],
  );
  return (
    <span className="typing">
      {names.length > 3 ? words.manyTyping : names.length > 0 ? words.typing({ names, count: names.length }) : ""}
    </span>
  );
}
