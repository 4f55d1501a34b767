import { railStrings } from "strings/rail";
import { saveSettings } from "../../core/actions";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { reorder } from "../../ui/sortable";
import { tryOrToast } from "../../ui/toast";

/** Returns the action that moves a guild one step, or undefined at the end of the list. */
export function moveGuildAction(order: readonly Id[], guild: Id, by: -1 | 1): (() => void) | undefined {
  const other = order[order.indexOf(guild) + by];
  return other ? () => reorderGuilds(reorder(order, guild, by < 0 ? "before" : "after", other)) : undefined;
}

/** Saves the rail's order for all of the user's devices. */
export function reorderGuilds(order: readonly Id[]): void {
  const guild_folders = order.map((id) => ({ guild_ids: [id] }));
  tryOrToast(getStrings(railStrings).notMoved, () => saveSettings({ guild_folders }));
}
