import type { GuildFolder, Id } from "../model/types";

/**
 * The rail's entries: each of `guilds` once, where the `guild_folders` setting has it. Those that it does not name come first. Any client may
 * have written the setting, so it may hold anything.
 */
export function arrangeGuilds(guilds: readonly Id[], setting: unknown): readonly GuildFolder[] {
  const left = new Set(guilds);
  const seen = new Set<string>();
  const alone = (guild: Id): GuildFolder => ({ guild_ids: [guild] });
  const placed = listOf<Partial<GuildFolder> | null>(setting).flatMap((entry) => {
    const guild_ids = listOf<Id>(entry?.guild_ids).filter((guild) => left.delete(guild));
    const id = /string|number/.test(typeof entry?.id) ? `${entry?.id}` : "";
    if (!id || seen.has(id) || guild_ids.length === 0) return guild_ids.map(alone);
    seen.add(id);
    return { ...entry, guild_ids };
  });
  return [...[...left].map(alone), ...placed];
}

const listOf = <T>(value: unknown): readonly T[] => (Array.isArray(value) ? value : []);

/** Names an entry of the rail: a guild by its id, a folder as "folder ID". */
export const entryKey = ({ id, guild_ids }: GuildFolder): string => (id == null ? `${guild_ids[0]}` : `folder ${id}`);
