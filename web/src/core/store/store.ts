import type {
  Channel,
  Guild,
  GuildFolder,
  GuildSettings,
  Id,
  Member,
  NotificationSettings,
  OwnUser,
  Presence,
  ReadState,
  Receipt,
  Relationship,
  Role,
  Settings,
  User,
  VoiceState,
} from "../model/types";
import type { Value } from "../reactive";
import type { LiveTables } from "./live-tables";
import type { Overlay, ValueOverlay } from "./overlay";
import type { Rows } from "./table";

export interface Head {
  readonly last: Id | null;
  /** What `last` was before the newest message arrived. */
  readonly former?: Id | null;
  readonly seq: number;
  readonly epoch: number;
}

/** The permissions of a set of roles, as the server has computed them. */
export interface RoleView {
  readonly guild: Id;
  readonly permissions: string;
  readonly channels: ReadonlyMap<Id, { permissions: string; thread_permissions: string }>;
}

type LiveRows = { readonly [Name in keyof LiveTables]: Pick<LiveTables[Name], keyof Rows<unknown>> };

/**
 * The state received from the gateway, normalised: each object stands once, under its id. Features read it inside `useValue`; only core
 * writes it.
 */
export interface Store extends LiveRows {
  readonly me: Value<OwnUser | undefined>;
  /** Where the server says that it is: its files have addresses there. This page may have been opened by another one. */
  readonly origin: Value<string>;
  readonly users: Rows<User>;
  readonly guilds: Rows<Guild>;
  /** Of guilds and direct messages alike. */
  readonly channels: Rows<Channel>;
  readonly heads: Rows<Head>;
  /** The number of messages in each thread. Kept apart from the thread, because it changes often. */
  readonly threadSizes: Rows<number>;
  /** The entries of the guild rail, and its guilds in that order. */
  readonly guildFolders: Value<readonly GuildFolder[]>;
  readonly guildOrder: Value<readonly Id[]>;
  readonly relationships: Rows<Relationship>;
  readonly presences: Rows<Presence>;
  readonly readStates: Rows<ReadState>;
  readonly settings: Value<Settings>;
  /** The id of this page's session on the gateway. */
  readonly session: Value<string>;
  /** Everybody in a voice channel or a call, by "GUILD USER". A call's guild is "". */
  readonly voiceStates: Rows<VoiceState>;
  /** The people whom a call rings, by its channel. */
  readonly ringing: Rows<readonly Id[]>;
  /** The topics of live stages, by channel. */
  readonly stageTopics: Rows<string>;

  roles(guild: Id): Rows<Role>;
  members(guild: Id): Rows<Member>;
  /** The newest message of a channel that is known to exist, also where none was loaded. An unwatched channel may have newer ones. */
  lastMessage(channel: Id): Id | null;
  /** The number of the last event that is known of a channel. */
  lastSeq(channel: Id): number;
  /** The last message that the person has read, or the moment at which they joined the guild. */
  readUpTo(channel: Id): Id | null;
  /** Who writes in the channel at this moment, without oneself. Nobody in a message request. */
  typing(channel: Id): readonly Id[];
  /** How far the others have read, in a direct message. */
  receipts(channel: Id): Rows<Receipt>;

  /** The guild's channels that one may view, as the list shows them: without a category first, then category by category. */
  channelsOf(guild: Id): readonly Channel[];
  /** A channel's known threads: all active ones, and the archived ones that were looked at. */
  threadsOf(channel: Id): readonly Channel[];
  /** Its threads that the person has joined. An archived one is among them until it is read. */
  followedThreads(channel: Id): readonly Channel[];
  /** The settings of a channel, its parent and its parent's category, in that order. */
  notificationSettings(channel: Channel): readonly (NotificationSettings | undefined)[];
  /** Whether a channel, or anything around it, is muted. */
  isMuted(channel: Channel): boolean;
  /** Whether the person has left a channel out of their sidebar. */
  isHidden(channel: Channel): boolean;
  /** Whether a channel, or a thread's parent, is age-restricted and the person has not agreed to see it. */
  isAgeGated(channel: Channel | undefined): boolean;
  /** The same by id. The store lacks most archived threads, so an unknown channel counts as gated if any of its guild is. */
  mayBeAgeGated(channel: Id, guild: Id | null | undefined): boolean;
  /** Direct messages, the last one written in first. */
  directChannels(): readonly Channel[];
  /** The DMs of strangers that wait to be accepted, the latest first. They are never unread, and not among `directChannels`. */
  messageRequests(): readonly Channel[];
  /** Returns the person's permissions in a channel, or in a guild outside of its channels. */
  permissions(place: { channel: Id } | { guild: Id }): bigint;
  /** Makes `permissions` answer for some roles of a guild instead of the person, until it is called with undefined. */
  viewAs(view: RoleView | undefined): void;
  /** The name and colour that a person has in a guild, or everywhere. */
  nameOf(user: Id, guild?: Id): string;
  colorOf(user: Id, guild?: Id): number;
  /** A channel's name, or the names of the people in a conversation without one. An age-gated thread's name is hidden. */
  titleOf(channel: Channel): string;
  /** Returns the user with their nickname and avatar in a guild. */
  displayUser(user: User, guild?: Id): User;
  /** The unread mentions in all guilds and direct messages. */
  mentionCount(): number;
  /** The unread state and mention count. Only channels that the user can view count. */
  unread(place: { channel: Id } | { guild: Id } | "direct"): { unread: boolean; mentions: number };
}

type Patchable<V> = Rows<V> & Pick<Overlay<V>, "patch" | "deletion">;

/** The store as it shows, with the pending changes. `patch` and `deletion` describe one for `change` (core/actions.ts). */
export interface PatchableStore extends Store {
  readonly me: ValueOverlay<OwnUser | undefined>;
  readonly settings: ValueOverlay<Settings>;
  readonly users: Patchable<User>;
  readonly guilds: Patchable<Guild>;
  readonly channels: Patchable<Channel>;
  readonly relationships: Patchable<Relationship>;
  readonly readStates: Patchable<ReadState>;
  readonly guildSettings: Patchable<GuildSettings>;
  roles(guild: Id): Patchable<Role>;
  members(guild: Id): Patchable<Member>;
}
