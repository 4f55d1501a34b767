// A patch is a few fields or a `deletion`, and `client.histories.patch` makes one for a message. A request that changes
// nothing may get no event. Its patches end two seconds after the response, once the gateway has answered a heartbeat.
// Events, the offline snapshot and the saved messages use the server's state (`MemoryStore`), and never see a patch.
//
// Marking a channel as read is the one exception. It moves the mark in the server's state at once, because marks only
// move forward and the ack is repeated until it is stored.

import type { Channel, GuildSettings, Id, NotificationSettings, OwnUser, Settings } from "./model/types";
import { client } from "./start";
import { type AnyPatch, type PendingOptions, whilePending } from "./store/pending";

/** Sends a request, and shows its patches until it has failed or its events have come. */
export function change<T>(
  patches: readonly AnyPatch[],
  request: () => Promise<T>,
  options?: PendingOptions,
): Promise<T> {
  return whilePending(patches, request, (onAlive) => client.wake(onAlive), options);
}

/** The same for a change that shows only once the server has agreed. */
export function confirmedChange<T>(patches: readonly AnyPatch[], request: () => Promise<T>): Promise<T> {
  return change(patches, request, { afterResponse: true });
}

/** Asks for a member after a request has changed them, because a large guild sends no event unless one of its channels is watched. */
export async function withMemberEvent(guild: Id, user: Id, request: Promise<unknown>): Promise<void> {
  await request;
  // Without a connection, the member is fetched when they show again.
  if (client.store.guilds.peek(guild)?.large) client.loadMembers(guild, { users: [user] }).catch(() => {});
}

/** The patches for fields of the person's own profile, which also stands among the users. */
export function profilePatches(fields: Partial<OwnUser>): AnyPatch[] {
  const { me, users } = client.store;
  return [me.patch(fields), users.patch(me.get()?.id ?? "", fields)];
}

/** Changes settings of the person, on all their devices. */
export async function saveSettings(fields: Settings): Promise<void> {
  await change([client.store.settings.patch(fields)], () => client.api.patch("/users/@me/settings", fields));
}

/** Changes what the person wants to hear of a guild, or with "" of direct messages. */
export async function saveGuildSettings(guild: Id, fields: Partial<GuildSettings>): Promise<void> {
  await change([client.store.guildSettings.patch(guild, fields, { guild_id: guild || null })], () =>
    client.api.patch(`/users/@me/guilds/${guild || "@me"}/settings`, fields),
  );
}

/** Changes what the person wants to hear of a channel. Entries that say nothing are dropped, because their number is limited. */
export function saveChannelSettings(
  { id, guild_id: guild = "" }: Channel,
  fields: NotificationSettings,
): Promise<void> {
  const all = client.store.guildSettings.peek(guild)?.channel_overrides ?? [];
  const previous = all.find(({ channel_id }) => channel_id === id);
  const next = [...all.filter((one) => one !== previous), { ...previous, channel_id: id, ...fields }];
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
