import { categorySyncStrings } from "strings/categorySync";
import type { Channel } from "../../core/model/types";
import { ErrorText } from "../../ui/attempt";
import { Button } from "../../ui/button";
import { ConfirmDialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { SyncPreview } from "./preview";
import { categoryOf, isExposed, isPrivateChannel, maySync, syncWithCategory } from "./sync";

/** Channels that differ from their categories, each with "Sync now". */
export function UnsyncedList({ channels }: { channels: readonly Channel[] }) {
  const t = useStrings(categorySyncStrings);
  const sync = (channel: Channel) => {
    const run = () => tryOrToast(t.failed, () => syncWithCategory(channel));
    openDialog((close) => (
      <ConfirmDialog title={t.question} confirmLabel={t.sync} onConfirm={run} onClose={close}>
        <p>{t.syncText}</p>
        {isPrivateChannel(channel) && !isPrivateChannel(categoryOf(channel)) && <ErrorText text={t.wouldOpen} />}
        <SyncPreview channels={[channel]} />
      </ConfirmDialog>
    ));
  };
  return (
    <ul className="options">
      {channels.map((channel) => (
        <li key={channel.id} className="option">
          <span>
            <b dir="auto">{channel.name}</b>
            <small>{isExposed(channel) ? t.exposedIn(categoryOf(channel)?.name ?? "") : t.notSynced}</small>
          </span>
          <Button kind="plain" disabled={!maySync(channel)} onClick={() => sync(channel)}>
            {t.syncNow}
          </Button>
        </li>
      ))}
    </ul>
  );
}
