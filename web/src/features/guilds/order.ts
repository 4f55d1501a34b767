import { railWords } from "words/rail";
import { saveSettings } from "../../core/actions";
import { words } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { reordered } from "../../ui/sortable";
import { attempt } from "../../ui/toast";

/** Moves a guild by one place; undefined when there is none. */
export function stepped(order: readonly Id[], guild: Id, by: -1 | 1): (() => void) | undefined {
  const other = order[order.indexOf(guild) + by];
  return other ? () => arrangeGuilds(reordered(order, guild, by < 0 ? "before" : "after", other)) : undefined;
}

/** Keeps a new order of the rail, on all of the person's devices. */
export function arrangeGuilds(order: readonly Id[]): void {
  const guild_folders = order.map((id) => ({ guild_ids: [id] }));
  attempt(words(railWords).notMoved, () => saveSettings({ guild_folders }));
}
