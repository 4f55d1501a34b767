import { messageStrings } from "strings/message";
import { errorMessage } from "../../core/i18n/error-messages";
import type { Message } from "../../core/model/types";
import { client } from "../../core/start";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useChannelContext } from "./channel-context";

/** Shows a rejected edit, deletion or reaction, with retry and discard. An edit's text is kept. */
export function ActionError({ message }: { message: Message }) {
  const context = useChannelContext();
  const t = useStrings(messageStrings);
  const failure = useValue(() => client.outbox.failedAction(message.id), [message.id]);
  if (!failure) return null;
  const { action, error, text } = failure;
  const say = { edit: t.notEdited, remove: t.notRemoved, react: t.notReacted }[action];
  return (
    <div className="failed" role="alert">
      <span>{say(errorMessage(error))}</span>
      <button type="button" onClick={() => client.outbox.retryAction(message.id)}>
        {t.again}
      </button>
      {action === "edit" && (
        <button type="button" onClick={() => context.edit(message, text)}>
          {t.change}
        </button>
      )}
      <button type="button" onClick={() => client.outbox.discardAction(message.id)}>
        {t.leave}
      </button>
    </div>
  );
}
