import { useState } from "react";
import { messageStrings } from "strings/message";
import { messageMenuStrings } from "strings/messageMenu";
import type { Message } from "../../core/model/types";
import { client } from "../../core/start";
import { ConfirmDialog } from "../../ui/dialog";
import { RadioGroup } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";

/** Deletes one file of a message, and keeps the rest. */
export function RemoveAttachment({ message, onClose }: { message: Message; onClose(): void }) {
  const t = useStrings(messageMenuStrings);
  const { filesOnly } = useStrings(messageStrings);
  const [chosen, setChosen] = useState(message.attachments[0]?.id ?? "");
  const attachments = message.attachments.flatMap(({ id }) => (id === chosen ? [] : { id }));
  const remove = () =>
    tryOrToast(t.fileNotRemoved, () =>
      client.api.patch(`/channels/${message.channel_id}/messages/${message.id}`, { attachments }),
    );
  return (
    <ConfirmDialog title={t.removeFile} confirmLabel={t.removeFile} danger onConfirm={remove} onClose={onClose}>
      <RadioGroup
        label={filesOnly}
        value={chosen}
        onChange={setChosen}
        options={message.attachments.map(({ id, filename }, index) => ({
          value: id,
          label: `${index + 1}. ${filename}`,
        }))}
      />
      <p>{t.removeHint}</p>
    </ConfirmDialog>
  );
}
