import { railStrings } from "strings/rail";
import { saveSettings } from "../../core/actions";
import { getStrings } from "../../core/i18n/strings";
import { client } from "../../core/start";
import type { DropPosition } from "../../ui/sortable";
import { tryOrToast } from "../../ui/toast";
import { drop, type Rail, step } from "./arrange";

/** Changes the rail, on all of the user's devices. */
export function changeRail(change: (rail: Rail) => Rail): void {
  tryOrToast(getStrings(railStrings).notMoved, () =>
    saveSettings({ guild_folders: change(client.store.guildFolders.get()) }),
  );
}

export function dropEntry(key: string, spot: DropPosition, other: string): void {
  changeRail((rail) => drop(rail, key, spot, other));
}

export function stepEntry(key: string, by: -1 | 1): void {
  changeRail((rail) => step(rail, key, by) ?? rail);
}
