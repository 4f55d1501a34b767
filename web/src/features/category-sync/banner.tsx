import { useEffect } from "react";
import { categorySyncStrings } from "strings/categorySync";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { SyncPreview } from "./preview";
import { channelsToReview, keptOpen, syncWithCategory } from "./sync";
import { UnsyncedList } from "./unsynced-list";

/** Warns of open channels in private categories. */
export function ExposedBanner() {
  const t = useStrings(categorySyncStrings);
  const count = useValue(() => channelsToReview().length, []);
  return (
    <div className="strip">
      <b>{t.exposedCount(count)}</b>
      <Button kind="quiet" onClick={() => openDialog((close) => <ReviewDialog onClose={close} />)}>
        {t.review}
      </Button>
    </div>
  );
}

function ReviewDialog({ onClose }: { onClose(): void }) {
  const t = useStrings(categorySyncStrings);
  const channels = useValue(() => channelsToReview(), []);
  useEffect(() => {
    if (channels.length === 0) onClose();
  }, [channels, onClose]);
  const keep = () =>
    keptOpen.update((kept) => [
      ...kept.filter((id) => client.store.channels.peek(id)),
      ...channels.map(({ id }) => id),
    ]);
  const syncAll = () =>
    tryOrToast(t.failed, async () => {
      for (const channel of channelsToReview()) await syncWithCategory(channel);
    });
  return (
    <Dialog title={t.exposedTitle} onClose={onClose}>
      <p>{t.syncText}</p>
      <UnsyncedList channels={channels} />
      <SyncPreview channels={channels} />
      <div className="answers">
        <Button kind="plain" onClick={keep}>
          {t.keepOpen}
        </Button>
        <Button onClick={syncAll}>{t.syncAll}</Button>
      </div>
    </Dialog>
  );
}
