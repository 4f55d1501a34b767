import type { GuildSettings } from "../model/types";
import { Table } from "./table";
import type { Ready } from "./wire";

/** A table with its handlers, by the name of a gateway event. */
class LiveTable<V> extends Table<V> {
  readonly on: Readonly<Record<string, (table: Table<V>, d: never) => void>>;

  constructor(on: LiveTable<V>["on"]) {
    super();
    this.on = on;
  }
}

/**
 * The tables of the store that depend on no other table. A field here is the whole declaration: views read it as `client.store.NAME`,
 * READY and a log-out empty it, and it is saved for an offline start. Its rows must be plain data.
 */
export class LiveTables {
  readonly guildSettings = new LiveTable<GuildSettings>({
    READY(table, d: Ready) {
      for (const entry of d.user_guild_settings.entries) table.put(entry.guild_id ?? "", entry);
    },
    USER_GUILD_SETTINGS_UPDATE: (table, d: GuildSettings) => table.put(d.guild_id ?? "", d),
  });
}

const names = Object.keys(new LiveTables()) as (keyof LiveTables)[];

/** The store's live tables with their names. */
export function liveTablesOf(store: LiveTables): [string, LiveTable<unknown>][] {
  return names.map((name) => [name, store[name] as LiveTable<unknown>]);
}
