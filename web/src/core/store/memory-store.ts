import { noticeStrings } from "strings/notice";
import { serverNow } from "../clock";
import { getStrings } from "../i18n/strings";
import { compareIds, idAt, isAfter } from "../model/ids";
import { channelPermissions, directPermissions, guildPermissions, Permission } from "../model/permissions";
import {
  type Channel,
  ChannelType,
  type Guild,
  type GuildFolder,
  type Id,
  isVoice,
  type Member,
  type NotificationSettings,
  type OwnUser,
  type Presence,
  type ReadState,
  type Receipt,
  type Relationship,
  RelationshipType,
  type Role,
  type Settings,
  type User,
  type VoiceState,
} from "../model/types";
import type { ChannelUnread } from "../model/wire";
import { Cell, Computed, shallowEqual, type Value } from "../reactive";
import { arrangeGuilds } from "./guild-folders";
import { LiveTables } from "./live-tables";
import { isMuteActive } from "./muting";
import type { Head, RoleView, Store } from "./store";
import { Table } from "./table";

/**
 * Where a channel's messages and its log stand: at least there, if it is not watched. Kept apart from the channel, because it changes with
 * every message.
 */
/** Equal states share one object, so that components do not re-render needlessly. */
export interface UnreadState {
  readonly unread: boolean;
  readonly mentions: number;
}

const unreadStates = new Map<string, UnreadState>();

function unreadState(unread: boolean, mentions: number): UnreadState {
  const key = `${unread} ${mentions}`;
  let known = unreadStates.get(key);
  if (!known) {
    known = { unread, mentions };
    unreadStates.set(key, known);
  }
  return known;
}

const noIds: readonly Id[] = [];

/** The store's tables, and the values that are derived from them. */
export abstract class BaseStore extends LiveTables implements Store {
  abstract readonly me: Value<OwnUser | undefined>;
  abstract readonly settings: Value<Settings>;
  readonly origin = new Cell("");
  readonly session = new Cell("");
  readonly users = new Table<User>();
  /** The users who are known only from held messages, or who left a guild unnoticed. They may have another name by now. */
  readonly unconfirmedUsers = new Set<Id>();
  readonly guilds = new Table<Guild>();
  readonly channels = new Table<Channel>();
  readonly relationships = new Table<Relationship>();
  readonly presences = new Table<Presence>();
  readonly readStates = new Table<ReadState>();

  readonly heads = new Table<Head>();
  readonly typists = new Table<readonly Id[]>();
  readonly voiceStates = new Table<VoiceState>();
  readonly ringing = new Table<readonly Id[]>();
  readonly stageTopics = new Table<string>();
  /** The channels of each guild, and under "" the direct messages. */
  readonly channelIds = new Table<readonly Id[]>();
  /** The known threads of each channel. */
  readonly threads = new Table<readonly Id[]>();
  readonly threadSizes = new Table<number>();
  /** The deleted messages that a channel ended in. A head's last message may be one of them. */
  readonly deletedTails = new Table<ChannelUnread>();
  /** The archived threads that are known to have no read mark if `readStates` has none. READY leaves out the marks of other old threads. */
  readonly trackedThreads = new Table<true>();
  /** Ticks while the user is timed out in any guild, because permissions then depend on the time. */
  readonly permissionClock = new Cell(0);
  readonly roleView = new Cell<RoleView | undefined>(undefined);

  readonly #permissions = new Map<Id, Computed<bigint>>();
  readonly #lists = new Map<Id, Computed<readonly Channel[]>>();
  readonly #unread = new Map<Id, Computed<UnreadState>>();
  readonly #direct = new Computed(() => this.#sortDirect(), shallowEqual);

  readonly #guildIds = new Computed(() => [...this.guilds.entries()].map(([id]) => id), shallowEqual);
  readonly guildFolders: Value<readonly GuildFolder[]> = new Computed(() =>
    arrangeGuilds(this.#guildIds.get(), this.settings.get().guild_folders),
  );
  readonly guildOrder: Value<readonly Id[]> = new Computed(
    () => this.guildFolders.get().flatMap(({ guild_ids }) => guild_ids),
    shallowEqual,
  );

  abstract roles(guild: Id): Table<Role>;
  abstract members(guild: Id): Table<Member>;
  abstract receipts(channel: Id): Table<Receipt>;

  typing(channel: Id): readonly Id[] {
    return this.channels.get(channel)?.is_message_request ? noIds : (this.typists.get(channel) ?? noIds);
  }

  lastMessage(channel: Id): Id | null {
    return this.heads.get(channel)?.last ?? null;
  }

  lastSeq(channel: Id): number {
    return this.heads.get(channel)?.seq ?? 0;
  }

  /** One's own membership of a guild. */
  self(guild: Id): Member | undefined {
    const me = this.me.get();
    return me && this.members(guild).get(me.id);
  }

  channelsOf(guild: Id): readonly Channel[] {
    return getOrCreate(this.#lists, guild, () => new Computed(() => this.#listChannels(guild), shallowEqual)).get();
  }

  threadsOf(channel: Id): readonly Channel[] {
    return (this.threads.get(channel) ?? noIds).flatMap((id) => this.channels.get(id) ?? []);
  }

  followedThreads(channel: Id): readonly Channel[] {
    return this.threadsOf(channel).filter(
      ({ id, member, thread_metadata }) =>
        member &&
        (!thread_metadata?.archived || this.#unreadInChannel(id).unread) &&
        (!this.roleView.get() || this.permissions({ channel: id })),
    );
  }

  directChannels(): readonly Channel[] {
    return this.#direct.get().filter((one) => !one.is_message_request);
  }

  messageRequests(): readonly Channel[] {
    return this.#direct.get().filter((one) => one.is_message_request);
  }

  permissions(place: { channel: Id } | { guild: Id }): bigint {
    const id = "channel" in place ? place.channel : place.guild;
    const permissions = () =>
      new Computed(() => ("channel" in place ? this.#channelPermissions(id) : this.#guildPermissions(id)));
    return getOrCreate(this.#permissions, "channel" in place ? id : `guild ${id}`, permissions).get();
  }

  viewAs(view: RoleView | undefined): void {
    this.roleView.set(view);
  }

  nameOf(user: Id, guild?: Id): string {
    const known = this.users.get(user);
    const nick = guild ? this.members(guild).get(user)?.nick : this.relationships.get(user)?.nickname;
    return nick || known?.global_name || known?.username || "?";
  }

  titleOf(channel: Channel): string {
    const { name, recipients = [] } = channel;
    if (channel.thread_metadata && this.isAgeGated(channel)) return getStrings(noticeStrings).ageRestricted;
    // The last person in a group is its only name.
    return name || recipients.map(({ id }) => this.nameOf(id)).join(", ") || this.nameOf(this.me.get()?.id ?? "");
  }

  displayUser(user: User, guild?: Id): User {
    const known = this.users.get(user.id) ?? user;
    const { nick, avatar } = (guild && this.members(guild).get(user.id)) || {};
    if (!guild || !(nick || avatar)) return known;
    return { ...known, ...(nick && { global_name: nick }), ...(avatar && { avatar, avatar_guild: guild }) };
  }

  colorOf(user: Id, guild?: Id): number {
    if (!guild) return 0;
    const colored = (this.members(guild).get(user)?.roles ?? [])
      .flatMap((id) => this.roles(guild).get(id) ?? [])
      .filter((role) => role.color !== 0);
    return colored.sort(byRank)[0]?.color ?? 0;
  }

  unread(place: { channel: Id } | { guild: Id } | "direct"): UnreadState {
    if (place !== "direct" && "channel" in place) return this.#unreadInChannel(place.channel);
    const guild = place === "direct" ? "" : place.guild;
    return getOrCreate(this.#unread, guild, () => new Computed(() => this.#unreadInGuild(guild))).get();
  }

  mentionCount(): number {
    const guilds = this.guildOrder.get().map((guild) => this.unread({ guild }).mentions);
    return guilds.reduce((sum, mentions) => sum + mentions, this.unread("direct").mentions);
  }

  notificationSettings({
    id,
    parent_id: parent,
    guild_id: guild = "",
  }: Channel): readonly (NotificationSettings | undefined)[] {
    const overrides = this.guildSettings.get(guild)?.channel_overrides;
    return [id, parent, parent && this.channels.get(parent)?.parent_id].map((place) =>
      overrides?.find(({ channel_id }) => channel_id === place),
    );
  }

  isMuted(channel: Channel): boolean {
    return [...this.notificationSettings(channel), this.guildSettings.get(channel.guild_id ?? "")].some(isMuteActive);
  }

  isHidden({ id, guild_id: guild = "" }: Channel): boolean {
    const isListed = this.guildSettings.get(guild)?.hidden_channel_ids?.includes(id);
    return Boolean(isListed && this.guilds.get(guild)?.features.includes("GUILD_ONBOARDING"));
  }

  isAgeGated(channel: Channel | undefined): boolean {
    const source = channel?.thread_metadata ? this.channels.get(channel.parent_id ?? "") : channel;
    return Boolean(source?.nsfw && !this.guildSettings.get(source.guild_id ?? "")?.age_confirmed);
  }

  mayBeAgeGated(channel: Id, guild: Id | null | undefined): boolean {
    const ids = this.channels.get(channel) || !guild ? [channel] : (this.channelIds.get(guild) ?? noIds);
    return ids.some((id) => this.isAgeGated(this.channels.get(id)));
  }

  /** Recomputes permissions in case a timeout has ended. */
  expireTimeouts(now: number): void {
    const ends = [...this.guilds.entries()].map(([id]) =>
      Date.parse(this.self(id)?.communication_disabled_until ?? ""),
    );
    if (ends.some((end) => end > this.permissionClock.get())) this.permissionClock.set(now);
  }

  #sortDirect(): readonly Channel[] {
    const found = (this.channelIds.get("") ?? noIds).flatMap((id) => this.channels.get(id) ?? []);
    const last = (channel: Channel) => this.heads.get(channel.id)?.last ?? channel.id;
    return found.sort((a, b) => compareIds(last(b), last(a)));
  }

  #unreadInGuild(guild: Id): UnreadState {
    let unread = false;
    let mentions = 0;
    const channels = guild ? this.channelsOf(guild) : this.directChannels();
    for (const channel of channels.flatMap((one) => [one, ...this.followedThreads(one.id)])) {
      const state = this.#unreadInChannel(channel.id);
      unread ||= state.unread && !this.isMuted(channel) && !this.isHidden(channel);
      mentions += state.mentions;
    }
    return unreadState(unread, mentions);
  }

  #unreadInChannel(id: Id): UnreadState {
    const channel = this.channels.get(id);
    if (!channel || channel.is_message_request || !(this.permissions({ channel: id }) & Permission.viewChannel))
      return unreadState(false, 0);
    const state = this.readStates.get(id);
    if (
      channel.thread_metadata?.archived &&
      !state?.last_message_id &&
      !(channel.member && this.trackedThreads.get(id))
    )
      return unreadState(false, 0);
    const mentions = state?.mention_count ?? 0;
    const last = this.lastMessage(id);
    const tail = this.deletedTails.get(id);
    const newest = tail && !isAfter(last, tail.deleted_up_to) ? tail.last_message_id : last;
    return unreadState(mentions > 0 || isAfter(newest, this.readUpTo(id) ?? "0"), mentions);
  }

  /** The last message that the person has read. What was written before they joined does not wait for them. */
  readUpTo(channel: Id): Id | null {
    const read = this.readStates.get(channel)?.last_message_id;
    const guild = this.channels.get(channel)?.guild_id;
    if (read || !guild) return read ?? null;
    const joined = this.self(guild)?.joined_at;
    return joined ? idAt(Date.parse(joined)) : null;
  }

  #guildPermissions(id: Id): bigint {
    const view = this.roleView.get();
    if (view?.guild === id) return BigInt(view.permissions);
    const guild = this.guilds.get(id);
    const self = this.self(id);
    return guild && self ? guildPermissions(guild, self, (role) => this.roles(id).get(role)) : 0n;
  }

  #channelPermissions(id: Id): bigint {
    const channel = this.channels.get(id);
    if (!channel) return 0n;
    if (!channel.guild_id) {
      const peer = channel.type === ChannelType.direct ? channel.recipients?.[0] : undefined;
      const isBlocked = peer && this.relationships.get(peer.id)?.type === RelationshipType.blocked;
      return isBlocked ? directPermissions & ~Permission.sendMessages : directPermissions;
    }
    const self = this.self(channel.guild_id);
    if (!self) return 0n;
    this.permissionClock.get();
    const base = this.permissions({ guild: channel.guild_id });
    const thread = channel.thread_metadata;
    const source = thread ? this.channels.get(channel.parent_id ?? "") : channel;
    if (!source) return 0n;
    const view = this.roleView.get();
    if (view?.guild === channel.guild_id) {
      const bits = BigInt(view.channels.get(source.id)?.[thread ? "thread_permissions" : "permissions"] ?? 0);
      if (bits & Permission.manageThreads) return bits;
      // A role is no member of a private thread.
      return channel.type === ChannelType.privateThread ? 0n : thread?.locked ? bits & ~Permission.sendMessages : bits;
    }
    return channelPermissions(base, channel.guild_id, self, source.permission_overwrites ?? [], serverNow(), thread);
  }

  #listChannels(guild: Id): readonly Channel[] {
    const all = (this.channelIds.get(guild) ?? noIds).flatMap((id) => this.channels.get(id) ?? []);
    const seen = all
      .filter(({ id }) => this.permissions({ channel: id }) & Permission.viewChannel)
      .sort((a, b) => Number(isVoice(a)) - Number(isVoice(b)) || byPosition(a, b));
    const categories = seen.filter(({ type }) => type === ChannelType.category).sort(byPosition);
    const within = (parent: Id | undefined) =>
      seen.filter(({ type, parent_id: id }) => type !== ChannelType.category && (id ?? undefined) === parent);
    const known = new Set(categories.map(({ id }) => id));
    // One whose category cannot be seen stands with those that have none.
    const loose = seen.filter(({ type, parent_id: id }) => type !== ChannelType.category && !(id && known.has(id)));
    return [...loose, ...categories.flatMap((category) => [category, ...within(category.id)])];
  }
}

/** The server's state. Only `store/events.ts` and `store/fill.ts` write its rows. */
export class MemoryStore extends BaseStore {
  readonly me = new Cell<OwnUser | undefined>(undefined);
  readonly settings = new Cell<Settings>({});
  readonly #roles = new Map<Id, Table<Role>>();
  readonly #members = new Map<Id, Table<Member>>();
  readonly #receipts = new Map<Id, Table<Receipt>>();

  roles(guild: Id): Table<Role> {
    return getOrCreate(this.#roles, guild, () => new Table());
  }

  members(guild: Id): Table<Member> {
    return getOrCreate(this.#members, guild, () => new Table());
  }

  receipts(channel: Id): Table<Receipt> {
    return getOrCreate(this.#receipts, channel, () => new Table());
  }

  /** Forgets everything, as when somebody logs out. */
  clear(): void {
    this.me.set(undefined);
    this.settings.set({});
    this.unconfirmedUsers.clear();
    for (const field of Object.values(this)) if (field instanceof Table) field.clear();
    for (const tables of [this.#roles, this.#members, this.#receipts]) {
      for (const table of tables.values()) table.clear();
    }
  }
}

export function getOrCreate<V>(map: Map<Id, V>, key: Id, make: () => V): V {
  let value = map.get(key);
  if (value === undefined) {
    value = make();
    map.set(key, value);
  }
  return value;
}

function byPosition(a: Channel, b: Channel): number {
  return (a.position ?? 0) - (b.position ?? 0) || compareIds(a.id, b.id);
}

/** The highest role first; of two at one position the older ranks higher. */
export function byRank(a: Role, b: Role): number {
  return b.position - a.position || compareIds(a.id, b.id);
}
