import { categorySyncStrings } from "strings/categorySync";
import { getStrings } from "../../core/i18n/strings";
import type { Channel } from "../../core/model/types";
import { ErrorText } from "../../ui/attempt";
import { ConfirmDialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { SyncPreview } from "./preview";
import { categoryOf, isPrivateChannel } from "./sync";

/** Says what syncing a channel would change, and calls `sync` if the person agrees. */
export function confirmSync(channel: Channel, sync: () => unknown): void {
  const t = getStrings(categorySyncStrings);
  openDialog((close) => (
    <ConfirmDialog title={t.question} confirmLabel={t.sync} onConfirm={sync} onClose={close}>
      <p>{t.syncText}</p>
      {isPrivateChannel(channel) && !isPrivateChannel(categoryOf(channel)) && <ErrorText text={t.wouldOpen} />}
      <SyncPreview channels={[channel]} />
    </ConfirmDialog>
  ));
}
