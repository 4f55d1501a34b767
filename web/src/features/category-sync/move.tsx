import { categorySyncStrings } from "strings/categorySync";
import { getStrings } from "../../core/i18n/strings";
import type { Channel, Id, Overwrite } from "../../core/model/types";
import { ErrorText } from "../../ui/attempt";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { SyncPreview } from "./preview";
import { categoryOf, isExposed, isPrivateChannel, isUnsynced, maySync, overwritesOf } from "./sync";

/**
 * Asks whether a channel takes the permissions of the category that it moves to, if they differ from its own. `move` gets the new
 * overwrites, or nothing to keep the old. It is not called if the person cancels.
 */
export function confirmMove(channel: Channel, parent: Id | null, move: (overwrites?: Overwrite[]) => void): void {
  const moved = { ...channel, parent_id: parent };
  const category = categoryOf(moved);
  if (!category || !isUnsynced(moved)) {
    move();
    return;
  }
  const t = getStrings(categorySyncStrings);
  openDialog((close) => {
    const answer = (overwrites?: Overwrite[]) => {
      close();
      move(overwrites);
    };
    return (
      <Dialog title={t.question} onClose={close}>
        <p>{t.moveText({ channel: channel.name ?? "", category: category.name ?? "" })}</p>
        {isExposed(moved) && <ErrorText text={t.staysOpen} />}
        {isPrivateChannel(channel) && !isPrivateChannel(category) && <ErrorText text={t.wouldOpen} />}
        {maySync(channel) && <SyncPreview channels={[moved]} />}
        <div className="answers">
          <Button kind="plain" onClick={() => answer()}>
            {t.keep}
          </Button>
          <Button disabled={!maySync(channel)} onClick={() => answer(overwritesOf(category))}>
            {t.sync}
          </Button>
        </div>
      </Dialog>
    );
  });
}
