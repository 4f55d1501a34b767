import { categorySyncStrings } from "strings/categorySync";
import type { Channel } from "../../core/model/types";
import { Button } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { confirmSync } from "./confirm";
import { categoryOf, isExposed, maySync, syncWithCategory } from "./sync";

/** Channels that differ from their categories, each with "Sync now". */
export function UnsyncedList({ channels }: { channels: readonly Channel[] }) {
  const t = useStrings(categorySyncStrings);
  const sync = (channel: Channel) => confirmSync(channel, () => tryOrToast(t.failed, () => syncWithCategory(channel)));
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
