import type { Channel, GuildSettings, Id, NotificationSettings, Settings } from "./model/types";
import { batch } from "./reactive";
import { client } from "./start";

/** A gateway event's name and data. */
export type GatewayEvent = readonly [name: string, data: unknown];

/** Applies the `next` events at once and sends the request. If it fails, applies the `undo` events and rethrows. */
export async function optimistic(
  next: readonly GatewayEvent[],
  undo: readonly GatewayEvent[],
  request: () => Promise<unknown>,
): Promise<void> {
  applyAll(next);
  try {
    await request();
  } catch (error) {
    applyAll(undo);
    throw error;
  }
}

function applyAll(events: readonly GatewayEvent[]): void {
  batch(() => {
    for (const [name, data] of events) client.applyOptimistic(name, data);
  });
}

/** Changes settings of the person, on all their devices. */
export function saveSettings(change: Settings): Promise<void> {
  const now = client.store.settings.get();
  const previous = Object.fromEntries(Object.keys(change).map((key) => [key, now[key]]));
  return optimistic([["USER_SETTINGS_UPDATE", change]], [["USER_SETTINGS_UPDATE", previous]], () =>
    client.api.patch("/users/@me/settings", change),
  );
}

/** Changes what the person wants to hear of a guild, or with "" of direct messages. */
export function saveGuildSettings(guild: Id, change: Partial<GuildSettings>): Promise<void> {
  const previous = client.store.guildSettings.peek(guild) ?? { guild_id: guild };
  const event = "USER_GUILD_SETTINGS_UPDATE";
  return optimistic([[event, { ...previous, ...change }]], [[event, previous]], () =>
    client.api.patch(`/users/@me/guilds/${guild || "@me"}/settings`, change),
  );
}

/** Changes what the person wants to hear of a channel. Entries that say nothing are dropped, because their number is limited. */
export function saveChannelSettings(
  { id, guild_id: guild = "" }: Channel,
  change: NotificationSettings,
): Promise<void> {
  const all = client.store.guildSettings.peek(guild)?.channel_overrides ?? [];
  const previous = all.find(({ channel_id }) => channel_id === id);
  const next = [...all.filter((one) => one !== previous), { ...previous, channel_id: id, ...change }];
  return saveGuildSettings(guild, {
    channel_overrides: next.filter((one) => one.muted || (one.message_notifications ?? 3) !== 3),
  });
}

/** Marks channels and the threads that the person follows there as read, up to their last message. */
export async function markRead(channels: readonly Id[]): Promise<void> {
  const threads = channels.flatMap((id) => client.store.followedThreads(id)).map(({ id }) => id);
  const read_states = [...channels, ...threads].flatMap((id) => {
    const last = client.histories.endOf(id);
    return last && client.store.unread({ channel: id }).unread
      ? [{ channel_id: id, message_id: last, read_state_type: 0 }]
      : [];
  });
  for (let start = 0; start < read_states.length; start += 100) {
    await client.api.post("/read-states/ack-bulk", { read_states: read_states.slice(start, start + 100) });
  }
}
