import { messageWords } from "words/message";
import { reason } from "../../core/i18n/error-messages";
import type { Message } from "../../core/model/types";
import { client } from "../../core/start";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useRoom } from "./channel-context";

/** Says that an edit, a deletion or a reaction was refused, and what can be done. An edit's text is not lost. */
export function Complaint({ message }: { message: Message }) {
  const room = useRoom();
  const words = useWords(messageWords);
  const complaint = useValue(() => client.outbox.complaint(message.id), [message.id]);
  if (!complaint) return null;
  const { deed, error, text } = complaint;
  const say = { edit: words.notEdited, remove: words.notRemoved, react: words.notReacted }[deed];
  return (
    <div className="failed" role="alert">
      <span>{say(reason(error))}</span>
      <button type="button" onClick={() => client.outbox.again(message.id)}>
        {words.again}
      </button>
      {deed === "edit" && (
        <button type="button" onClick={() => room.edit(message, text)}>
          {words.change}
        </button>
      )}
      <button type="button" onClick={() => client.outbox.forget(message.id)}>
        {words.leave}
      </button>
    </div>
  );
}
