import type { Channel, GuildSettings, Id, NoticeChoice, Settings } from "./model/types";
import { together } from "./reactive";
import { client } from "./start";

/** An event as the gateway tells it: its name, and what it says. */
export type Happening = readonly [name: string, data: unknown];

/**
 * Shows what a deed will lead to while the server is asked for it. When it refuses, `undo` is what happens.
 */
export async function foreseen(
  next: readonly Happening[],
  undo: readonly Happening[],
  ask: () => Promise<unknown>,
): Promise<void> {
  foreseeAll(next);
  try {
    await ask();
  } catch (error) {
    foreseeAll(undo);
    throw error;
  }
}

function foreseeAll(happenings: readonly Happening[]): void {
  together(() => {
    for (const [name, data] of happenings) client.foresee(name, data);
  });
}

/** Changes settings of the person, on all their devices. */
export function saveSettings(change: Settings): Promise<void> {
  const now = client.store.settings.get();
  const former = Object.fromEntries(Object.keys(change).map((key) => [key, now[key]]));
  return foreseen([["USER_SETTINGS_UPDATE", change]], [["USER_SETTINGS_UPDATE", former]], () =>
    client.api.patch("/users/@me/settings", change),
  );
}

/** Changes what the person wants to hear of a guild, or with "" of direct messages. */
export function saveGuildSettings(guild: Id, change: Partial<GuildSettings>): Promise<void> {
  const former = client.store.guildSettings.peek(guild) ?? { guild_id: guild };
  const event = "USER_GUILD_SETTINGS_UPDATE";
  return foreseen([[event, { ...former, ...change }]], [[event, former]], () =>
    client.api.patch(`/users/@me/guilds/${guild || "@me"}/settings`, change),
  );
}

/** Changes what the person wants to hear of a channel. Entries that say nothing are dropped, because their number is limited. */
export function saveChannelSettings({ id, guild_id: guild = "" }: Channel, change: NoticeChoice): Promise<void> {
  const all = client.store.guildSettings.peek(guild)?.channel_overrides ?? [];
  const former = all.find(({ channel_id }) => channel_id === id);
  const next = [...all.filter((one) => one !== former), { ...former, channel_id: id, ...change }];
  return saveGuildSettings(guild, {
    channel_overrides: next.filter((one) => one.muted || (one.message_notifications ?? 3) !== 3),
  });
}

/** Marks channels as read, up to their last message. */
export async function markRead(channels: readonly Id[]): Promise<void> {
  const read_states = channels.flatMap((id) => {
    const last = client.store.lastMessage(id);
    return last && client.store.unread({ channel: id }).unread
      ? [{ channel_id: id, message_id: last, read_state_type: 0 }]
      : [];
  });
  for (let start = 0; start < read_states.length; start += 100) {
    await client.api.post("/read-states/ack-bulk", { read_states: read_states.slice(start, start + 100) });
  }
}
