import { reminderStrings } from "strings/reminder";
import { reminderEntryStrings } from "strings/reminderEntry";
import { formatDateTime } from "../../core/i18n/times";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { useStrings } from "../../ui/strings";
import { TimeDialog } from "../../ui/time-dialog";
import { toast } from "../../ui/toast";

interface RemindProps {
  channel: Id;
  message: Id;
  /** The message in a line. */
  quote: string;
  initial?: number | undefined;
  onClose(): void;
}

/** Sets or moves the reminder of a message. */
export function RemindDialog({ channel, message, quote, initial, onClose }: RemindProps) {
  const t = useStrings(reminderStrings);
  const { remind } = useStrings(reminderEntryStrings);
  const set = async (due_at: string) => {
    await client.api.put(`/users/@me/saved-messages/${channel}/${message}`, { due_at });
    toast(t.wasSet(formatDateTime(Date.parse(due_at))));
  };
  return (
    <TimeDialog
      title={remind}
      confirmLabel={t.set}
      failed={t.notSet}
      initial={initial}
      onConfirm={set}
      onClose={onClose}
    >
      {quote && (
        <p className="dialog-quote" dir="auto">
          {quote}
        </p>
      )}
    </TimeDialog>
  );
}
