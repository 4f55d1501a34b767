import type { GatewayEvent, GatewayEvents } from "../event-map";
import { isEphemeral } from "../history/ephemeral";
import { isLater, isLogEvent, type LogPosition } from "../history/log";
import { isAfter } from "../model/ids";
import { Permission } from "../model/permissions";
import {
  type Channel,
  ChannelType,
  type Guild,
  type Id,
  isByWebhook,
  isForum,
  isPost,
  type Member,
  type Presence,
  type Receipt,
  type Relationship,
  RelationshipType,
  type Role,
  type StageInstance,
  type User,
  type VoiceState,
} from "../model/types";
import type { ChannelUnread, GuildCreate, WirePresence } from "../model/wire";
import { batch } from "../reactive";
import { liveTablesOf, withoutLiveFields } from "./live-tables";
import type { MemoryStore } from "./memory-store";
import { countMessage, markRead, putReadState } from "./read-states";
import type { Table } from "./table";

/** The store update for each event. An event that is not listed changes nothing in the store. */
const reducers: { [Name in keyof GatewayEvents]?: (store: MemoryStore, d: GatewayEvents[Name]) => void } = {
  READY(store, d) {
    store.clear();
    store.me.set(d.user);
    store.session.set(d.session_id ?? "");
    store.origin.set(d.resume_gateway_url?.replace(/^ws(.*?)\/*$/, "http$1") ?? "");
    putUser(store, d.user);
    for (const user of d.users) putUser(store, user);
    store.settings.set(d.user_settings);
    for (const [name, table] of liveTablesOf(store)) {
      for (const [key, row] of d.saved_tables?.[name] ?? []) table.put(key, row);
    }
    for (const guild of d.guilds) putGuild(store, guild);
    for (const channel of d.private_channels) putChannel(store, channel);
    for (const relationship of d.relationships) putRelationship(store, relationship);
    for (const presence of d.presences) putPresence(store, presence);
    for (const { id, last_message_id, mention_count } of d.read_state.entries) {
      putReadState(store, id, last_message_id, mention_count);
    }
    for (const thread of d.unread_threads ?? []) {
      store.trackedThreads.put(thread.id, true);
      putThread(store, thread);
    }
    for (const tail of d.deleted_tails ?? []) putUnread(store, tail);
  },

  GUILD_CREATE: putGuild,
  GUILD_UPDATE(store, d) {
    const known = store.guilds.peek(d.id);
    store.guilds.put(d.id, { ...known, retention: undefined, ...guildOnly(d) });
    replace(store.roles(d.id), d.roles);
    dropLostThreads(store, d.id);
  },
  GUILD_DELETE(store, d) {
    if (d.unavailable) store.guilds.update(d.id, (guild) => ({ ...guild, unavailable: true }));
    else dropGuild(store, d.id);
  },
  GUILD_STICKERS_UPDATE(store, d) {
    store.guilds.update(d.guild_id, (guild) => ({ ...guild, stickers: d.stickers }));
  },
  GUILD_EMOJIS_UPDATE(store, d) {
    store.guilds.update(d.guild_id, (guild) => ({ ...guild, emojis: d.emojis }));
  },

  GUILD_ROLE_CREATE: putRole,
  GUILD_ROLE_UPDATE: putRole,
  GUILD_ROLE_DELETE(store, d) {
    store.roles(d.guild_id).delete(d.role_id);
    const members = store.members(d.guild_id);
    for (const [id, member] of [...members.entries()]) {
      if (!member.roles.includes(d.role_id)) continue;
      members.put(id, { ...member, roles: member.roles.filter((role) => role !== d.role_id) });
    }
    dropLostThreads(store, d.guild_id);
  },

  GUILD_MEMBER_ADD(store, d) {
    putMember(store, d.guild_id, d);
    store.guilds.update(d.guild_id, (guild) => ({ ...guild, member_count: (guild.member_count ?? 0) + 1 }));
  },
  GUILD_MEMBER_UPDATE(store, d) {
    putMember(store, d.guild_id, d);
    if (d.user.id === store.me.get()?.id) dropLostThreads(store, d.guild_id);
  },
  GUILD_MEMBER_REMOVE(store, d) {
    store.members(d.guild_id).delete(d.user.id);
    store.guilds.update(d.guild_id, (guild) => ({
      ...guild,
      member_count: Math.max(1, (guild.member_count ?? 1) - 1),
    }));
  },
  GUILD_MEMBERS_CHUNK(store, d) {
    const { member_count } = d;
    // Only the list of everybody online has a count. Whoever it leaves out has gone.
    if (member_count !== undefined && d.chunk_index === 0) {
      store.guilds.update(d.guild_id, (guild) => ({ ...guild, member_count }));
      putMemberPresences(store, store.members(d.guild_id).values(), []);
    }
    for (const member of d.members) putMember(store, d.guild_id, member);
    for (const id of d.not_found ?? []) {
      if (store.members(d.guild_id).peek(id)) store.unconfirmedUsers.add(id);
      store.members(d.guild_id).delete(id);
    }
    if (d.presences) putMemberPresences(store, d.members, d.presences);
  },
  GUILD_MEMBERS_REFRESH(store, { guild_id, member_count }) {
    store.guilds.update(guild_id, (guild) => ({ ...guild, member_count }));
  },
  MEMBER_LIST_UPDATE(store, { guild_id, member_count, members = [], presences = [] }) {
    putMemberPresences(store, members, presences);
    // Rows may be a second old. Events keep a small guild's members, and one's own, more recent than that.
    const guild = store.guilds.peek(guild_id);
    if (!guild?.large) return;
    if (guild.member_count !== member_count) store.guilds.put(guild_id, { ...guild, member_count });
    for (const member of members) if (member.user.id !== store.me.get()?.id) putMember(store, guild_id, member);
  },

  CHANNEL_CREATE: putChannel,
  CHANNEL_UPDATE(store, d) {
    // A DM's update may have been written before its latest pin, which has an event of its own.
    const pinned = d.guild_id ? null : store.channels.peek(d.id)?.last_pin_timestamp;
    putChannel(store, pinned ? { ...d, last_pin_timestamp: pinned } : d);
    if (d.guild_id) dropLostThreads(store, d.guild_id);
  },
  CHANNEL_DELETE(store, d) {
    dropChannel(store, d.id);
    const place = d.guild_id ?? "";
    store.channelIds.update(place, (ids) => ids.filter((id) => id !== d.id));
  },
  THREAD_CREATE(store, d) {
    putThread(store, d);
    // A forum is unread while it has a new post.
    if (d.newly_created && d.parent_id && isPost(d)) advanceLastMessage(store, d.parent_id, d.id);
  },
  THREAD_UPDATE(store, d) {
    // A post may have been moved in among a forum's deleted ones.
    store.deletedTails.update(d.parent_id ?? "", (tail) =>
      isPost(d) && isAfter(d.id, tail.last_message_id) ? { ...tail, last_message_id: d.id } : undefined,
    );
    // The event does not say whether the person has joined. An archived thread is fetched when it is shown.
    if (!d.thread_metadata?.archived || "member" in d || store.channels.peek(d.id)) putThread(store, d);
  },
  POST_STATE_UPDATE(store, { id, state }) {
    store.channels.update(id, (post) => ({ ...post, state }));
  },
  THREAD_DELETE(store, d) {
    dropChannel(store, d.id);
  },
  THREAD_LIST_SYNC(store, d) {
    const threads = d.threads.map((thread) => ({ ...thread, member: d.members.find(({ id }) => id === thread.id) }));
    replaceThreads(store, d.channel_ids ?? store.channelIds.peek(d.guild_id) ?? [], threads);
  },
  THREAD_MEMBERS_UPDATE(store, d) {
    const me = store.me.get()?.id ?? "";
    const member = d.added_members?.find(({ user_id }) => user_id === me);
    if (member || d.removed_member_ids?.includes(me)) store.channels.update(d.id, (thread) => ({ ...thread, member }));
  },
  THREAD_MEMBER_UPDATE(store, d) {
    store.channels.update(d.id, (thread) => ({ ...thread, member: d }));
  },

  CHANNEL_PINS_UPDATE(store, d) {
    store.channels.update(d.channel_id, (channel) => ({ ...channel, last_pin_timestamp: d.last_pin_timestamp }));
  },
  CHANNEL_RECIPIENT_ADD(store, d) {
    putUser(store, d.user);
    store.channels.update(d.channel_id, (channel) => ({
      ...channel,
      recipients: [...(channel.recipients ?? []).filter(({ id }) => id !== d.user.id), d.user],
    }));
  },
  CHANNEL_RECIPIENT_REMOVE(store, d) {
    store.channels.update(d.channel_id, (channel) => ({
      ...channel,
      recipients: (channel.recipients ?? []).filter(({ id }) => id !== d.user.id),
    }));
  },

  MESSAGE_CREATE(store, d) {
    // A DM's message may arrive after the event with its author's new name.
    if (!isByWebhook(d) && (d.guild_id || !store.users.peek(d.author.id))) putUser(store, d.author);
    if (isEphemeral(d)) return;
    if (d.guild_id && d.member) putMember(store, d.guild_id, { ...d.member, user: d.author });
    stopTyping(store, d.channel_id, d.author.id);
    const head = store.heads.peek(d.channel_id);
    if (head && isAfter(d.id, head.last)) {
      store.heads.put(d.channel_id, { ...head, last: d.id, former: head.last });
      store.threadSizes.update(d.channel_id, (size) => size + 1);
    }
    countMessage(store, d);
  },
  MESSAGE_DELETE(store, d) {
    if (d.seq) shrinkThread(store, d.channel_id, [d.id]);
    // Without a number it was never stored, so its DM goes back to its former place in the list.
    if (d.seq || d.guild_id) return;
    store.heads.update(d.channel_id, ({ former, ...head }) =>
      head.last === d.id && former !== undefined ? { ...head, last: former } : undefined,
    );
  },
  MESSAGE_DELETE_BULK(store, d) {
    if (d.seq) shrinkThread(store, d.channel_id, d.ids);
  },

  WATCH_ACK(store, d) {
    for (const { id, last_seq: seq, epoch } of d.channels) advanceHead(store, id, { seq, epoch });
  },
  CHANNEL_UNREAD: putUnread,
  CHANNEL_HISTORY_UPDATE(store, d) {
    store.deletedTails.delete(d.channel_id);
    if (d.last_message_id) advanceLastMessage(store, d.channel_id, d.last_message_id);
  },
  MENTIONS_UPDATE(store, { channel_id: channel, message_id, mention_count }) {
    putReadState(store, channel, message_id, mention_count);
  },

  TYPING_START(store, d) {
    if (d.guild_id && d.member) putMember(store, d.guild_id, d.member);
    if (d.user_id === store.me.get()?.id) return;
    if (store.relationships.peek(d.user_id)?.type === RelationshipType.blocked) return;
    const typists = store.typists.peek(d.channel_id) ?? [];
    if (!typists.includes(d.user_id)) store.typists.put(d.channel_id, [...typists, d.user_id]);
  },
  PRESENCE_UPDATE: putPresence,

  VOICE_STATE_UPDATE: putVoice,
  CALL_CREATE: putCall,
  CALL_UPDATE: putCall,
  CALL_DELETE(store, d) {
    store.ringing.delete(d.channel_id);
    dropVoices(store, d.channel_id);
  },
  STAGE_INSTANCE_CREATE: putStage,
  STAGE_INSTANCE_UPDATE: putStage,
  STAGE_INSTANCE_DELETE: (store, d) => store.stageTopics.delete(d.channel_id),

  USER_UPDATE(store, d) {
    store.me.set(d);
    putUser(store, d);
  },
  USER_SETTINGS_UPDATE(store, d) {
    store.settings.update((settings) => ({ ...settings, ...d }));
  },

  MESSAGE_ACK(store, d) {
    if (d.manual) putReadState(store, d.channel_id, d.message_id, d.mention_count);
    else markRead(store, d.channel_id, d.message_id);
  },
  READ_RECEIPT(store, d) {
    putReceipt(store, d.channel_id, d);
  },

  RELATIONSHIP_ADD: putRelationship,
  RELATIONSHIP_UPDATE: putRelationship,
  RELATIONSHIP_REMOVE(store, d) {
    dropFriendPresence(store, d.id);
    store.relationships.delete(d.id);
  },
};

export function applyEvent(store: MemoryStore, event: GatewayEvent): void {
  batch(() => {
    reduce(store, event);
    if (isLogEvent(event)) advanceHead(store, event.d.channel_id, event.d);
  });
}

function reduce<Name extends keyof GatewayEvents>(
  store: MemoryStore,
  { t, d }: { t: Name; d: GatewayEvents[Name] },
): void {
  reducers[t]?.(store, d);
  for (const [, table] of liveTablesOf(store)) table.on[t]?.(table, d);
}

/** A post's first message has the post's id, and is not counted. */
function shrinkThread(store: MemoryStore, thread: Id, deleted: readonly Id[]): void {
  store.threadSizes.update(thread, (size) => Math.max(0, size - deleted.filter((id) => id !== thread).length));
}

export function advanceHead(store: MemoryStore, channel: Id, { seq, epoch }: LogPosition): void {
  store.heads.update(channel, (head) => (isLater({ seq, epoch }, head) ? { ...head, seq, epoch } : undefined));
}

export function advanceLastMessage(store: MemoryStore, channel: Id, last: Id): void {
  store.heads.update(channel, (head) => (isAfter(last, head.last) ? { ...head, last } : undefined));
}

export function stopTyping(store: MemoryStore, channel: Id, user: Id): void {
  store.typists.update(channel, (typists) =>
    typists.includes(user) ? typists.filter((id) => id !== user) : undefined,
  );
}

export function putReceipt(store: MemoryStore, channel: Id, receipt: Receipt): void {
  const { user_id, message_id, timestamp } = receipt;
  const known = store.receipts(channel).peek(user_id);
  if (known && !isAfter(message_id, known.message_id)) return;
  store.receipts(channel).put(user_id, { user_id, message_id, timestamp });
}

/** Stores a user whom the server has just sent. Subscribers are notified only if a field has changed. */
export function putUser(store: MemoryStore, user: User): void {
  store.unconfirmedUsers.delete(user.id);
  const known = store.users.peek(user.id);
  const keys = Object.keys(user) as (keyof User)[];
  if (!known || keys.some((key) => known[key] !== user[key])) store.users.put(user.id, { ...known, ...user });
}

function putUnread(store: MemoryStore, { channel_id, last_message_id, deleted_up_to, followed }: ChannelUnread): void {
  if (followed) store.trackedThreads.put(channel_id, true);
  if (last_message_id !== "0") advanceLastMessage(store, channel_id, last_message_id);
  // Only a watched channel gets CHANNEL_HISTORY_UPDATE when its last message is restored.
  if (store.deletedTails.peek(channel_id)?.deleted_up_to === last_message_id) store.deletedTails.delete(channel_id);
  if (deleted_up_to) store.deletedTails.put(channel_id, { channel_id, last_message_id, deleted_up_to });
}

function putGuild(store: MemoryStore, d: GuildCreate | { id: Id; unavailable: true }): void {
  if (!("channels" in d)) {
    store.guilds.put(d.id, { ...unknownGuild, ...store.guilds.peek(d.id), id: d.id, unavailable: true });
    return;
  }
  store.guilds.put(d.id, guildOnly(d));
  replace(store.roles(d.id), d.roles);
  const ids = new Set(d.channels.map(({ id }) => id));
  for (const id of store.channelIds.peek(d.id) ?? []) if (!ids.has(id)) dropChannel(store, id);
  store.channelIds.put(d.id, [...ids]);
  for (const channel of d.channels) putChannel(store, { ...channel, guild_id: d.id });
  replaceThreads(store, [...ids], d.threads ?? []);
  // Members may have left while the guild was unavailable.
  if (!d.large) store.members(d.id).clear();
  for (const member of d.members) putMember(store, d.id, member);
  for (const presence of d.presences) putPresence(store, presence);
  for (const id of ids) store.stageTopics.delete(id);
  for (const stage of d.stage_instances ?? []) putStage(store, stage);
  dropVoices(store, d.id);
  for (const state of d.voice_states) putVoice(store, { ...state, guild_id: d.id });
}

/** The placeholder for a guild of which only the id is known. */
const unknownGuild: Omit<Guild, "id"> = {
  name: "",
  icon: null,
  banner: null,
  description: null,
  owner_id: "0",
  system_channel_id: null,
  features: [],
  emojis: [],
};

/** The guild without what has tables of its own. */
function guildOnly(d: Guild & Partial<GuildCreate>): Guild {
  const { roles, channels, threads, members, presences, voice_states, stage_instances, unavailable, ...rest } = d;
  const { soundboard_sounds, ...guild } = withoutLiveFields(rest);
  return guild;
}

function dropGuild(store: MemoryStore, guild: Id): void {
  for (const id of store.channelIds.peek(guild) ?? []) dropChannel(store, id);
  dropVoices(store, guild);
  store.channelIds.delete(guild);
  store.guilds.delete(guild);
  store.roles(guild).clear();
  store.members(guild).clear();
}

/** Updates of a thread do not say whether the person has joined it, so that is kept. */
export function putThread(store: MemoryStore, thread: Channel): void {
  const known = store.channels.peek(thread.id);
  const whole = { ...known, ...thread };
  if (known && known.parent_id !== whole.parent_id) {
    unlistThread(store, known.id);
    if (!isPost(thread)) {
      for (const key of ["applied_tags", "answer_id", "duplicate_of", "closed", "state"] as const) delete whole[key];
    }
  }
  putChannel(store, whole);
  if (known?.member && whole.thread_metadata?.archived && !known.thread_metadata?.archived) {
    store.trackedThreads.put(whole.id, true);
  }
  if (thread.message_count !== undefined) store.threadSizes.put(thread.id, thread.message_count);
}

/** The flag of a thread member who joined as a plugin's staff. */
const followerFlag = 1 << 16;

/** Whether a membership gives access to a private thread by itself. */
function admits(member: Channel["member"]): boolean {
  return Boolean(member) && !((member?.flags ?? 0) & followerFlag);
}

/** Makes these the only active threads of the channels. */
function replaceThreads(store: MemoryStore, parents: readonly Id[], threads: readonly Channel[]): void {
  const ids = new Set(threads.map(({ id }) => id));
  for (const { id, type, member, thread_metadata } of parents.flatMap((parent) => store.threadsOf(parent))) {
    // The person may have lost the right to see the private threads of others.
    const isKept = thread_metadata?.archived && (admits(member) || type !== ChannelType.privateThread);
    if (!ids.has(id) && !isKept) dropChannel(store, id);
  }
  for (const thread of threads) putThread(store, { member: undefined, ...thread });
}

/** THREAD_LIST_SYNC tells of a lost permission only in channels with active threads. Staff fetch a dropped ticket again. */
function dropLostThreads(store: MemoryStore, guild: Id): void {
  for (const channel of store.channelIds.peek(guild) ?? []) {
    for (const { id, type, member, thread_metadata } of store.threadsOf(channel)) {
      const needsRight = thread_metadata?.archived && !admits(member) && type === ChannelType.privateThread;
      if (!needsRight || store.permissions({ channel }) & Permission.manageThreads) continue;
      // `fetchUnreadThreads` asks whether the person is still its staff.
      if (store.trackedThreads.peek(id) && store.unread({ channel: id }).unread) {
        unlistThread(store, id);
        store.channels.delete(id);
      } else dropChannel(store, id);
    }
  }
}

export function putChannel(store: MemoryStore, channel: Channel): void {
  const index = channel.thread_metadata ? store.threads : store.channelIds;
  const place = (channel.thread_metadata ? channel.parent_id : channel.guild_id) ?? "";
  const ids = index.peek(place) ?? [];
  if (!ids.includes(channel.id)) index.put(place, [...ids, channel.id]);
  store.channels.put(channel.id, channel);
  for (const user of channel.recipients ?? []) putUser(store, user);
  const { last_message_id: last = null, last_seq: seq = 0, epoch = 0 } = channel;
  const head = store.heads.peek(channel.id);
  if (!head || isLater({ seq, epoch }, head)) store.heads.put(channel.id, { last, seq, epoch });
  // A forum has no log whose position would move.
  else if (last && isForum(channel)) advanceLastMessage(store, channel.id, last);
}

function unlistThread(store: MemoryStore, id: Id): void {
  store.threads.update(store.channels.peek(id)?.parent_id ?? "", (ids) => ids.filter((one) => one !== id));
}

export function dropChannel(store: MemoryStore, id: Id): void {
  store.stageTopics.delete(id);
  for (const thread of store.threads.peek(id) ?? []) dropChannel(store, thread);
  unlistThread(store, id);
  for (const table of [
    store.channels,
    store.threads,
    store.threadSizes,
    store.heads,
    store.readStates,
    store.typists,
    store.deletedTails,
    store.trackedThreads,
  ])
    table.delete(id);
}

function putRole(store: MemoryStore, d: { guild_id: Id; role: Role }): void {
  store.roles(d.guild_id).put(d.role.id, d.role);
  dropLostThreads(store, d.guild_id);
}

function putMember(store: MemoryStore, guild: Id, member: Member): void {
  putUser(store, member.user);
  const { user, roles, nick, avatar, joined_at, communication_disabled_until, pending, flags } = member;
  const known = store.members(guild).peek(user.id);
  const next: Member = { user, roles, nick, joined_at };
  if (avatar) next.avatar = avatar;
  if (pending) next.pending = pending;
  if (flags) next.flags = flags;
  if (communication_disabled_until) next.communication_disabled_until = communication_disabled_until;
  if (known && JSON.stringify(known) === JSON.stringify(next)) return;
  store.members(guild).put(user.id, next);
}

function putPresence(store: MemoryStore, d: WirePresence): void {
  const custom = d.activities.find(({ type }) => type === 4);
  const text = custom ? [custom.emoji?.name, custom.state].filter(Boolean).join(" ") : null;
  const doing = d.activities.find(({ type }) => type !== 4);
  const presence: Presence = {
    status: d.status,
    text: text || null,
    ...(doing && { activity: { type: doing.type, name: doing.name } }),
  };
  const known = store.presences.peek(d.user.id);
  if (JSON.stringify(known) === JSON.stringify(presence)) return;
  if (presence.status === "offline") store.presences.delete(d.user.id);
  else store.presences.put(d.user.id, presence);
}

/** A member without a presence is offline. Friends are left alone, because their own events are more recent. */
function putMemberPresences(store: MemoryStore, members: Iterable<Member>, presences: readonly WirePresence[]): void {
  const online = new Map(presences.map((presence) => [presence.user.id, presence]));
  for (const { user } of members) {
    if (store.relationships.peek(user.id)?.type === RelationshipType.friend) continue;
    putPresence(store, online.get(user.id) ?? { user, status: "offline", activities: [] });
  }
}

function putVoice(store: MemoryStore, { member, ...state }: VoiceState & { member?: Member }): void {
  if (state.guild_id && member) putMember(store, state.guild_id, member);
  const key = `${state.guild_id ?? ""} ${state.user_id}`;
  if (state.channel_id) store.voiceStates.put(key, state);
  else store.voiceStates.delete(key);
}

/** Forgets the voice states of a guild or a call. */
function dropVoices(store: MemoryStore, place: Id): void {
  for (const [key, state] of store.voiceStates.entries()) {
    if ((state.guild_id ?? state.channel_id) === place) store.voiceStates.delete(key);
  }
}

function putCall(store: MemoryStore, d: { channel_id: Id; ringing: Id[]; voice_states?: VoiceState[] }): void {
  store.ringing.put(d.channel_id, d.ringing);
  if (d.voice_states) dropVoices(store, d.channel_id);
  for (const state of d.voice_states ?? []) putVoice(store, state);
}

function putStage(store: MemoryStore, d: StageInstance): void {
  store.stageTopics.put(d.channel_id, d.topic);
}

function putRelationship(store: MemoryStore, relationship: Relationship): void {
  putUser(store, relationship.user);
  if (relationship.type !== RelationshipType.friend) dropFriendPresence(store, relationship.id);
  store.relationships.put(relationship.id, relationship);
}

/** A friend's presence ends with the friendship, because no event keeps it current. */
function dropFriendPresence(store: MemoryStore, user: Id): void {
  if (store.relationships.peek(user)?.type === RelationshipType.friend) store.presences.delete(user);
}

/** Makes the table hold these, and nothing else. */
function replace<V extends { id: Id }>(table: Table<V>, list: readonly V[]): void {
  const ids = new Set(list.map(({ id }) => id));
  for (const [id] of [...table.entries()]) if (!ids.has(id)) table.delete(id);
  for (const value of list) table.put(value.id, value);
}
