import type { GatewayEvents } from "../event-map";
import type { GuildSettings, Id } from "../model/types";
import type { DraftText, EventSummary, LiveGuildFields, VoiceStatus } from "../model/wire";
import { Table } from "./table";

/** A table with its handlers, by the name of a gateway event. */
class LiveTable<V> extends Table<V> {
  readonly on: { readonly [Name in keyof GatewayEvents]?: (table: Table<V>, d: GatewayEvents[Name]) => void };

  constructor(on: LiveTable<V>["on"]) {
    super();
    this.on = on;
  }
}

type Events = Table<readonly EventSummary[]>;

const summary = ({ id, guild_id, name, status }: EventSummary): EventSummary => ({ id, guild_id, name, status });

function putEvents(table: Events, d: { id: Id } & LiveGuildFields): void {
  if (d.guild_scheduled_events) table.put(d.id, d.guild_scheduled_events.map(summary));
}

function putEvent(table: Events, d: EventSummary, isOpen = d.status < 3): void {
  const others = (table.peek(d.guild_id) ?? []).filter(({ id }) => id !== d.id);
  table.put(d.guild_id, isOpen ? [...others, summary(d)] : others);
}

type Statuses = Readonly<Record<Id, string>>;

function putStatuses(table: Table<Statuses>, guild: Id, changed: VoiceStatus[] = [], kept: Statuses = {}): void {
  const statuses = { ...kept };
  for (const { id, status } of changed) {
    if (status) statuses[id] = status;
    else delete statuses[id];
  }
  if (Object.keys(statuses).length > 0) table.put(guild, statuses);
  else table.delete(guild);
}

/**
 * The tables of the store that depend on no other table. A field here is the whole declaration: views read it as `client.store.NAME`,
 * READY and a log-out empty it, and it is saved for an offline start. Its rows must be plain data.
 */
export class LiveTables {
  /** The events that are not over, by guild. */
  readonly events = new LiveTable<readonly EventSummary[]>({
    READY(table, d) {
      for (const guild of d.guilds) putEvents(table, guild);
    },
    GUILD_CREATE: putEvents,
    GUILD_DELETE: (table, d) => table.delete(d.id),
    GUILD_SCHEDULED_EVENT_CREATE: putEvent,
    GUILD_SCHEDULED_EVENT_UPDATE: putEvent,
    GUILD_SCHEDULED_EVENT_DELETE: (table, d) => putEvent(table, d, false),
  });
  readonly guildSettings: Table<GuildSettings> = new LiveTable<GuildSettings>({
    READY(table, d) {
      for (const entry of d.user_guild_settings.entries) table.put(entry.guild_id ?? "", entry);
    },
    USER_GUILD_SETTINGS_UPDATE: (table, d) => table.put(d.guild_id ?? "", d),
  });
  /** The account's drafts, by channel. The message field reads `client.drafts`, which `DraftSync` keeps equal to these. */
  readonly sharedDrafts = new LiveTable<DraftText>({
    READY(table, d) {
      for (const draft of d.drafts ?? []) table.put(draft.channel_id, draft);
    },
    USER_DRAFT_UPDATE: (table, d) => (d.content || d.title ? table.put(d.channel_id, d) : table.delete(d.channel_id)),
  });
  /** The statuses of voice channels, by guild and then by channel. A channel that is deleted or hidden has its status cleared first. */
  readonly voiceStatuses = new LiveTable<Statuses>({
    READY(table, d) {
      const guilds: ({ id: Id } & LiveGuildFields)[] = d.guilds;
      for (const { id, voice_statuses } of guilds) if (voice_statuses) putStatuses(table, id, voice_statuses);
    },
    GUILD_CREATE: (table, d) => putStatuses(table, d.id, d.voice_statuses),
    GUILD_DELETE: (table, d) => table.delete(d.id),
    VOICE_CHANNEL_STATUS_UPDATE: (table, d) => putStatuses(table, d.guild_id, [d], table.peek(d.guild_id)),
  });
}

export function withoutLiveFields<G extends LiveGuildFields>({ guild_scheduled_events, voice_statuses, ...guild }: G) {
  return guild;
}

const names = Object.keys(new LiveTables()) as (keyof LiveTables)[];

/** The store's live tables with their names. */
export function liveTablesOf(store: LiveTables): [string, LiveTable<unknown>][] {
  return names.map((name) => [name, store[name] as LiveTable<unknown>]);
}
