// All that a tab holds, in a form that is equal for an open tab and a new one (I12). A new table of the store is compared by itself.
import { otherServers } from "../../src/core/account/remotes";
import { subscribe } from "../../src/core/event-bus";
import { Permission } from "../../src/core/model/permissions";
import { type Channel, type Id, isByWebhook, type Message, RelationshipType } from "../../src/core/model/types";
import { Cell } from "../../src/core/reactive";
import { client } from "../../src/core/start";
import { ValueOverlay } from "../../src/core/store/overlay";
import type { ShownStore } from "../../src/core/store/shown-store";
import { Table } from "../../src/core/store/table";

/** With its pending changes, so that one that never ends is a difference. */
const store = client.store as ShownStore;

const rows = <V>(table: Table<V>, shape: (row: V, id: Id) => unknown = (row) => row) =>
  Object.fromEntries([...table.entries()].map(([id, row]) => [id, shape(row, id)]));
const without = (row: object, ...keys: string[]) =>
  Object.fromEntries(Object.entries(row).filter(([key]) => !keys.includes(key)));
const byId = <V extends { id: Id }>(list: readonly V[], shape: (row: V) => unknown = (row) => row) =>
  Object.fromEntries(list.map((row) => [row.id, shape(row)]));
const sorted = (ids: readonly Id[]) => [...ids].sort();

/** Members whom the tab has asked for. Their presences came along, and a view that shows one asks again (`useFreshPresence`). */
const asked = new Set<Id>();
subscribe({
  GUILD_MEMBERS_CHUNK({ members }) {
    for (const { user } of members) asked.add(user.id);
  },
});

export function view(open: Id | undefined): object {
  const fields = Object.entries(store).flatMap(([name, field]) =>
    field instanceof Table
      ? [[name, rows(field)]]
      : field instanceof Cell || field instanceof ValueOverlay
        ? [[name, field.get()]]
        : [],
  );
  return {
    ...without(
      Object.fromEntries(fields),
      // They belong to the tab.
      ...["session", "permissionClock"],
      // Typing is in no READY, and ends by a timer.
      "typists",
      // They are only lower bounds while a channel is not watched (protocol 10.7). `badges` and `directOrder` have what follows from them.
      ...["heads", "deletedTails", "threadSizes"],
      // No record and an empty one mean the same. `badges` has marks and counts.
      "readStates",
      // An open tab also has the threads that it has read since. `channels` and `badges` have the unread ones.
      "trackedThreads",
    ),
    users: Object.fromEntries(knownUsers().map((id) => [id, store.users.peek(id)])),
    relationships: rows(store.relationships, (one) => without(one, "should_notify")),
    members: rows(store.guilds, ({ id }) => rows(store.members(id), (one) => ({ ...one, roles: sorted(one.roles) }))),
    presences: rows(store.presences, (row, id) =>
      asked.has(id) && store.relationships.peek(id)?.type !== RelationshipType.friend ? undefined : row,
    ),
    roles: rows(store.guilds, ({ id }) => rows(store.roles(id))),
    channels: rows(store.channels, channel),
    // Those of a guild that one has left show nowhere.
    guildSettings: rows(store.guildSettings, (row, id) => (!id || store.guilds.peek(id) ? row : undefined)),
    // Views sort these.
    channelIds: rows(store.channelIds, sorted),
    threads: rows(store.threads, sorted),
    events: rows(store.events, (events) => byId(events)),
    permissions: rows(store.channels, ({ id }) => String(store.permissions({ channel: id }))),
    badges: rows(store.channels, ({ id }) => ({ ...store.unread({ channel: id }), readUpTo: store.readUpTo(id) })),
    rail: {
      guilds: rows(store.guilds, ({ id }) => store.unread({ guild: id })),
      direct: store.unread("direct").mentions,
    },
    otherServers: otherServers()?.data,
    directOrder: store.directChannels().map(({ id }) => id),
    receipts: open && rows(store.receipts(open)),
    history: open && history(open),
  };
}

/** The people whose changes a session is told. `users` also keeps everybody whom it has ever seen. */
function knownUsers(): Id[] {
  return [
    ...[...store.guilds.values()].flatMap(({ id }) => [...store.members(id).values()].map(({ user }) => user)),
    ...[...store.channels.values()].flatMap((one) => one.recipients ?? []),
    ...store.relationships.values(),
  ].map(({ id }) => id);
}

function channel(row: Channel): object {
  const tags = store.channels.peek(row.parent_id ?? "")?.available_tags ?? [];
  return {
    ...without(
      row,
      // They change with each message, so the store keeps them in `heads` and `threadSizes`.
      ...["last_message_id", "last_seq", "epoch", "message_count", "total_message_sent"],
      // Only a thread's members are told who joins it, and no view shows their number.
      "member_count",
      // It describes the event.
      "newly_created",
      // Only watched channels are told (protocol 10.7).
      row.guild_id ? "last_pin_timestamp" : "",
    ),
    // Only active posts are told that a tag was deleted. Views leave out the tags that a forum lacks.
    applied_tags: row.applied_tags?.filter(
      (tag) => !row.thread_metadata?.archived || tags.some(({ id }) => id === tag),
    ),
    is_message_request: Boolean(row.is_message_request),
    member: row.member && without(row.member, "guild_id", "member"),
  };
}

function history(id: Id): object {
  const timeline = client.histories.get(id);
  return {
    channel: id,
    error: timeline?.error?.message,
    hasOlder: timeline?.hasOlder,
    // Without the permission, a tab has the messages that it saw arrive, and a new one must not get them.
    messages: store.permissions({ channel: id }) & Permission.readHistory ? timeline?.messages.map(message) : [],
  };
}

function message(row: Message): object {
  return {
    // Only events have these.
    ...without(row, "guild_id", "member", "nonce", "seq", "epoch"),
    // Views take names and pictures from `users`.
    author: isByWebhook(row) ? row.author : row.author.id,
    mentions: row.mentions.map(({ id }) => id),
    message_snapshots: row.message_snapshots?.map((one) => without(one.message, "mentions")),
    interaction: row.interaction && { ...row.interaction, user: row.interaction.user.id },
    interaction_metadata: "interaction_metadata" in row && without(row.interaction_metadata as object, "user"),
    reactions: row.reactions?.map(({ emoji, count, me }) => ({ emoji, count, me })),
    // Votes are in no log, so a poll's view keeps them by itself.
    poll: "poll" in row && without(row.poll as object, "results"),
    // A quote shows no more.
    referenced_message: row.referenced_message && [row.referenced_message.id, row.referenced_message.content],
  };
}
