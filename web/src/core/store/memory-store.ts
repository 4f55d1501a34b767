import { serverNow } from "../clock";
import { compareIds, idAt, isAfter } from "../model/ids";
import { channelPermissions, directPermissions, guildPermissions, Permission } from "../model/permissions";
import {
  type Channel,
  ChannelType,
  type Guild,
  type Id,
  isVoice,
  type Member,
  type NoticeChoice,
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
import { Cell, Derived, sameList, type Value } from "../reactive";
import { LiveTables } from "./live-tables";
import { isMuting } from "./muting";
import type { Store } from "./store";
import { Table } from "./table";

/** Where a channel's messages and its log stand. Kept apart from the channel, because it changes with every message. */
export interface Head {
  readonly last: Id | null;
  readonly seq: number;
  readonly epoch: number;
}

/** How much calls the person in a place. Equal ones are one object, so that views are not drawn again for nothing. */
export interface Calls {
  readonly unread: boolean;
  readonly mentions: number;
}

const knownCalls = new Map<string, Calls>();

function callsOf(unread: boolean, mentions: number): Calls {
  const key = `${unread} ${mentions}`;
  let known = knownCalls.get(key);
  if (!known) {
    known = { unread, mentions };
    knownCalls.set(key, known);
  }
  return known;
}

const noId: readonly Id[] = [];

/** The tables of the store, and what follows from them. Only `store/events.ts` writes them. */
export class Memory extends LiveTables implements Store {
  readonly me = new Cell<OwnUser | undefined>(undefined);
  readonly origin = new Cell("");
  readonly session = new Cell("");
  readonly users = new Table<User>();
  readonly guilds = new Table<Guild>();
  readonly channels = new Table<Channel>();
  readonly relationships = new Table<Relationship>();
  readonly presences = new Table<Presence>();
  readonly readStates = new Table<ReadState>();
  readonly settings = new Cell<Settings>({});

  readonly heads = new Table<Head>();
  readonly typists = new Table<readonly Id[]>();
  readonly voiceStates = new Table<VoiceState>();
  readonly ringing = new Table<readonly Id[]>();
  readonly stageTopics = new Table<string>();
  /** The channels of each guild, and under "" the direct messages. */
  readonly places = new Table<readonly Id[]>();
  /** The known threads of each channel. */
  readonly threads = new Table<readonly Id[]>();
  readonly threadSizes = new Table<number>();
  /** The messages that are counted as mentions, as far as they have come since READY: one that is deleted calls nobody. */
  readonly calling = new Table<readonly Id[]>();
  /** Moves on while one is timed out somewhere: rights follow from the clock as well. */
  readonly moment = new Cell(0);

  readonly #roles = new Map<Id, Table<Role>>();
  readonly #members = new Map<Id, Table<Member>>();
  readonly #receipts = new Map<Id, Table<Receipt>>();
  readonly #rights = new Map<Id, Derived<bigint>>();
  readonly #lists = new Map<Id, Derived<readonly Channel[]>>();
  readonly #calls = new Map<Id, Derived<Calls>>();
  readonly #direct = new Derived(() => this.#sortDirect(), sameList);

  readonly guildOrder: Value<readonly Id[]> = new Derived(() => this.#orderGuilds(), sameList);

  roles(guild: Id): Table<Role> {
    return madeOnce(this.#roles, guild, () => new Table());
  }

  members(guild: Id): Table<Member> {
    return madeOnce(this.#members, guild, () => new Table());
  }

  receipts(channel: Id): Table<Receipt> {
    return madeOnce(this.#receipts, channel, () => new Table());
  }

  typing(channel: Id): readonly Id[] {
    return this.typists.get(channel) ?? noId;
  }

  lastMessage(channel: Id): Id | null {
    return this.heads.get(channel)?.last ?? null;
  }

  /** One's own membership of a guild. */
  self(guild: Id): Member | undefined {
    const me = this.me.get();
    return me && this.members(guild).get(me.id);
  }

  channelsOf(guild: Id): readonly Channel[] {
    return madeOnce(this.#lists, guild, () => new Derived(() => this.#listChannels(guild), sameList)).get();
  }

  threadsOf(channel: Id): readonly Channel[] {
    return (this.threads.get(channel) ?? noId).flatMap((id) => this.channels.get(id) ?? []);
  }

  followedThreads(channel: Id): readonly Channel[] {
    return this.threadsOf(channel).filter(({ member, thread_metadata }) => member && !thread_metadata?.archived);
  }

  directChannels(): readonly Channel[] {
    return this.#direct.get();
  }

  permissions(place: { channel: Id } | { guild: Id }): bigint {
    const id = "channel" in place ? place.channel : place.guild;
    const rights = () => new Derived(() => ("channel" in place ? this.#rightsInChannel(id) : this.#rightsInGuild(id)));
    return madeOnce(this.#rights, "channel" in place ? id : `guild ${id}`, rights).get();
  }

  nameOf(user: Id, guild?: Id): string {
    const known = this.users.get(user);
    const nick = guild ? this.members(guild).get(user)?.nick : this.relationships.get(user)?.nickname;
    return nick || known?.global_name || known?.username || "?";
  }

  titleOf({ name, recipients = [] }: Channel): string {
    // The last person in a group is its only name.
    return name || recipients.map(({ id }) => this.nameOf(id)).join(", ") || this.nameOf(this.me.get()?.id ?? "");
  }

  faceOf(user: User, guild?: Id): User {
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

  unread(place: { channel: Id } | { guild: Id } | "direct"): Calls {
    if (place !== "direct" && "channel" in place) return this.#callsIn(place.channel);
    const guild = place === "direct" ? "" : place.guild;
    return madeOnce(this.#calls, guild, () => new Derived(() => this.#countCalls(guild))).get();
  }

  choicesFor({ id, parent_id: parent, guild_id: guild = "" }: Channel): readonly (NoticeChoice | undefined)[] {
    const overrides = this.guildSettings.get(guild)?.channel_overrides;
    return [id, parent, parent && this.channels.get(parent)?.parent_id].map((place) =>
      overrides?.find(({ channel_id }) => channel_id === place),
    );
  }

  isMuted(channel: Channel): boolean {
    return [...this.choicesFor(channel), this.guildSettings.get(channel.guild_id ?? "")].some(isMuting);
  }

  /** Looks whether a time-out has ended. */
  look(now: number): void {
    const ends = [...this.guilds.entries()].map(([id]) =>
      Date.parse(this.self(id)?.communication_disabled_until ?? ""),
    );
    if (ends.some((end) => end > this.moment.get())) this.moment.set(now);
  }

  /** Forgets everything, as when somebody logs out. */
  clear(): void {
    this.me.set(undefined);
    this.settings.set({});
    for (const field of Object.values(this)) if (field instanceof Table) field.clear();
    for (const tables of [this.#roles, this.#members, this.#receipts]) {
      for (const table of tables.values()) table.clear();
    }
  }

  #sortDirect(): readonly Channel[] {
    const found = (this.places.get("") ?? noId).flatMap((id) => this.channels.get(id) ?? []);
    const last = (channel: Channel) => this.heads.get(channel.id)?.last ?? channel.id;
    return found.sort((a, b) => compareIds(last(b), last(a)));
  }

  #countCalls(guild: Id): Calls {
    let unread = false;
    let mentions = 0;
    const channels = guild ? this.channelsOf(guild) : this.directChannels();
    for (const channel of channels.flatMap((one) => [one, ...this.followedThreads(one.id)])) {
      const calls = this.#callsIn(channel.id);
      unread ||= calls.unread && !this.isMuted(channel);
      mentions += calls.mentions;
    }
    return callsOf(unread, mentions);
  }

  #callsIn(id: Id): Calls {
    const channel = this.channels.get(id);
    if (!channel || !(this.permissions({ channel: id }) & Permission.viewChannel)) return callsOf(false, 0);
    const state = this.readStates.get(id);
    const mentions = state?.mention_count ?? 0;
    return callsOf(mentions > 0 || isAfter(this.heads.get(id)?.last, this.readUpTo(id)), mentions);
  }

  /** The last message that the person has read. What was written before they joined does not wait for them. */
  readUpTo(channel: Id): Id | null {
    const read = this.readStates.get(channel)?.last_message_id;
    const guild = this.channels.get(channel)?.guild_id;
    if (read || !guild) return read ?? null;
    const joined = this.self(guild)?.joined_at;
    return joined ? idAt(Date.parse(joined)) : null;
  }

  #rightsInGuild(id: Id): bigint {
    const guild = this.guilds.get(id);
    const self = this.self(id);
    return guild && self ? guildPermissions(guild, self, (role) => this.roles(id).get(role)) : 0n;
  }

  #rightsInChannel(id: Id): bigint {
    const channel = this.channels.get(id);
    if (!channel) return 0n;
    if (!channel.guild_id) {
      const peer = channel.type === ChannelType.direct ? channel.recipients?.[0] : undefined;
      const isBlocked = peer && this.relationships.get(peer.id)?.type === RelationshipType.blocked;
      return isBlocked ? directPermissions & ~Permission.sendMessages : directPermissions;
    }
    const self = this.self(channel.guild_id);
    if (!self) return 0n;
    this.moment.get();
    const base = this.permissions({ guild: channel.guild_id });
    const thread = channel.thread_metadata;
    const ruling = thread ? this.channels.get(channel.parent_id ?? "") : channel;
    if (!ruling) return 0n;
    return channelPermissions(base, channel.guild_id, self, ruling.permission_overwrites ?? [], serverNow(), thread);
  }

  #listChannels(guild: Id): readonly Channel[] {
    const all = (this.places.get(guild) ?? noId).flatMap((id) => this.channels.get(id) ?? []);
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

  #orderGuilds(): readonly Id[] {
    const folders = this.settings.get().guild_folders ?? [];
    const chosen = new Map(folders.flatMap(({ guild_ids: ids }) => ids).map((id, index) => [id, index]));
    const place = (id: Id) => chosen.get(id) ?? -1;
    // The newest, which nobody has put anywhere yet, come first.
    return [...this.guilds.entries()].map(([id]) => id).sort((a, b) => place(a) - place(b));
  }
}

function madeOnce<V>(map: Map<Id, V>, key: Id, make: () => V): V {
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
