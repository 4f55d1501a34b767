import type { GuildFolder, Id } from "../../core/model/types";
import { entryKey } from "../../core/store/guild-folders";
import { type DropPosition, reorder } from "../../ui/sortable";

/** The entries of the guild rail. The functions here return changed copies; a `key` is a guild's id or a folder's `entryKey`. */
export type Rail = readonly GuildFolder[];

export const isFolder = ({ id }: GuildFolder): boolean => id != null;

/** The entry that is `key`, or holds it. */
export function entryOf(rail: Rail, key: string): GuildFolder | undefined {
  return rail.find((entry) => entryKey(entry) === key || entry.guild_ids.includes(key));
}

/** Puts a guild or a folder before, after or into another. A guild within another guild makes a folder of both; folders do not nest. */
export function drop(rail: Rail, key: string, spot: DropPosition, otherKey: string): Rail {
  const [from, to] = [entryOf(rail, key), entryOf(rail, otherKey)];
  if (!from || !to || key === otherKey) return rail;
  if (!from.guild_ids.includes(key)) return reorder(rail, from, spot, to);
  const others = (entry: GuildFolder) => entry.guild_ids.filter((guild) => guild !== key);
  const next = rail.flatMap((entry): Rail => {
    const rest = { ...entry, guild_ids: others(entry) };
    if (entry !== to) return [rest];
    const guild_ids = [...rest.guild_ids, key];
    if (isFolder(to) && to.guild_ids.includes(otherKey))
      return [{ ...to, guild_ids: reorder(guild_ids, key, spot, otherKey) }];
    if (spot === "within") return [isFolder(to) ? { ...to, guild_ids } : newFolder(rail, guild_ids)];
    return spot === "before" ? [{ guild_ids: [key] }, rest] : [rest, { guild_ids: [key] }];
  });
  return next.filter(({ guild_ids }) => guild_ids.length > 0);
}

/** Moves a guild or a folder by one place. At the end of its folder, a guild leaves it. Undefined at the end of the rail. */
export function step(rail: Rail, key: string, by: -1 | 1): Rail | undefined {
  const entry = entryOf(rail, key);
  if (!entry) return undefined;
  const other =
    entryKey(entry) === key
      ? rail.map(entryKey)[rail.indexOf(entry) + by]
      : (entry.guild_ids[entry.guild_ids.indexOf(key) + by] ?? entryKey(entry));
  return other === undefined ? undefined : drop(rail, key, by < 0 ? "before" : "after", other);
}

/** Takes a guild out of its folder, and puts it below. */
export function takeOut(rail: Rail, guild: Id): Rail {
  const entry = entryOf(rail, guild);
  return entry ? drop(rail, guild, "after", entryKey(entry)) : rail;
}

/** Gives a guild a new folder of its own. */
export function wrap(rail: Rail, guild: Id): Rail {
  return takeOut(rail, guild).map((entry) => (entryKey(entry) === guild ? newFolder(rail, [guild]) : entry));
}

/** Removes a folder. Its guilds stay in its place. */
export function unwrap(rail: Rail, key: string): Rail {
  return rail.flatMap(
    (entry): Rail => (entryKey(entry) === key ? entry.guild_ids.map((guild) => ({ guild_ids: [guild] })) : [entry]),
  );
}

export function edit(rail: Rail, key: string, change: Pick<GuildFolder, "name" | "color">): Rail {
  return rail.map((entry) => (entryKey(entry) === key ? { ...entry, ...change } : entry));
}

function newFolder(rail: Rail, guild_ids: readonly Id[]): GuildFolder {
  const taken = new Set(rail.map(({ id }) => String(id)));
  let id = 1;
  while (taken.has(String(id))) id += 1;
  return { id, name: null, color: null, guild_ids };
}
