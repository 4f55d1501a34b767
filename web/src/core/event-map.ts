import type { ResponseOf } from "./api/route-types";
import type { Undo } from "./api/routes.generated";
import type {
  Channel,
  Emoji,
  Guild,
  GuildEmoji,
  GuildSettings,
  Id,
  Member,
  Message,
  OwnUser,
  Receipt,
  Relationship,
  Role,
  Settings,
  StageInstance,
  Sticker,
  User,
  VoiceState,
} from "./model/types";
import type {
  ChannelUnread,
  DraftText,
  EventSummary,
  GuildCreate,
  MemberListUpdate,
  MentionsUpdate,
  Ready,
  VoiceStatus,
  WirePresence,
} from "./model/wire";
import type { Reminder } from "./reminders";
import type { WatchAck } from "./watch/watch-list";

type OfGuild<T = unknown> = T & { guild_id: Id };
type OfChannel<T = unknown> = T & { channel_id: Id };
/** An event of a channel's log has its position there, unless its message is ephemeral or was never stored. */
type Logged<T> = OfChannel<T> & { guild_id?: Id; seq?: number; epoch?: number };
type Reacted = Logged<{ message_id: Id; user_id: Id; emoji: Emoji }>;
type Call = OfChannel<{ ringing: Id[]; voice_states?: VoiceState[] }>;
type JoinRequestChange = OfGuild<{ user_id?: Id; request?: { user_id: Id } }>;
export type Vote = OfChannel<{ message_id: Id; user_id: Id; answer_id: number; count: number }>;

/** The gateway's events that the client handles, by name, with the fields that it reads. */
export interface GatewayEvents {
  ANNOUNCEMENT_UPDATE: Partial<ResponseOf<"GET", "/users/@me/server">>;
  CALL_CREATE: Call;
  CALL_DELETE: OfChannel;
  CALL_UPDATE: Call;
  CHANNEL_CREATE: Channel;
  CHANNEL_DELETE: Channel;
  CHANNEL_HISTORY_UPDATE: Logged<{ last_message_id: Id | null }>;
  CHANNEL_PINS_UPDATE: OfChannel<{ last_pin_timestamp: string | null }>;
  CHANNEL_RECIPIENT_ADD: OfChannel<{ user: User }>;
  CHANNEL_RECIPIENT_REMOVE: OfChannel<{ user: User }>;
  CHANNEL_ROLLBACK: OfChannel<{ rolled_back_to: number }>;
  CHANNEL_UNREAD: ChannelUnread;
  CHANNEL_UPDATE: Channel;
  GUILD_BAN_ADD: OfGuild<{ user: User }>;
  GUILD_BAN_REMOVE: OfGuild<{ user: User }>;
  GUILD_CREATE: GuildCreate;
  GUILD_DELETE: { id: Id; unavailable?: boolean };
  GUILD_EMOJIS_UPDATE: OfGuild<{ emojis: GuildEmoji[] }>;
  GUILD_INTEGRATIONS_UPDATE: OfGuild;
  GUILD_JOIN_REQUEST_CREATE: JoinRequestChange;
  GUILD_JOIN_REQUEST_DELETE: JoinRequestChange;
  GUILD_JOIN_REQUEST_UPDATE: JoinRequestChange;
  GUILD_MEMBER_ADD: OfGuild<Member>;
  GUILD_MEMBER_REMOVE: OfGuild<{ user: User }>;
  GUILD_MEMBER_UPDATE: OfGuild<Member>;
  GUILD_MEMBERS_CHUNK: OfGuild<{
    members: Member[];
    presences?: WirePresence[];
    not_found?: Id[];
    nonce?: string;
    chunk_index: number;
    chunk_count: number;
    member_count?: number;
  }>;
  GUILD_MEMBERS_REFRESH: OfGuild<{ member_count: number }>;
  GUILD_ROLE_CREATE: OfGuild<{ role: Role }>;
  GUILD_ROLE_DELETE: OfGuild<{ role_id: Id }>;
  GUILD_ROLE_UPDATE: OfGuild<{ role: Role }>;
  GUILD_SAFETY_UPDATE: { guild_id: Id };
  GUILD_SCHEDULED_EVENT_CREATE: EventSummary;
  GUILD_SCHEDULED_EVENT_DELETE: EventSummary;
  GUILD_SCHEDULED_EVENT_UPDATE: EventSummary;
  GUILD_SCHEDULED_EVENT_USER_ADD: OfGuild;
  GUILD_SCHEDULED_EVENT_USER_REMOVE: OfGuild;
  GUILD_SOUNDBOARD_SOUND_CREATE: OfGuild;
  GUILD_SOUNDBOARD_SOUND_DELETE: OfGuild;
  GUILD_SOUNDBOARD_SOUND_UPDATE: OfGuild;
  GUILD_STICKERS_UPDATE: OfGuild<{ stickers: Sticker[] }>;
  GUILD_DELETED_ITEMS_UPDATE: { guild_id: Id };
  GUILD_SUSPENSIONS_UPDATE: { guild_id: Id };
  GUILD_UNDO_UPDATE: Undo;
  GUILD_UPDATE: Guild & { roles: Role[] };
  INTERACTION_FAILURE: { nonce: string };
  INTERACTION_SUCCESS: { nonce: string };
  INVITE_CREATE: OfGuild;
  INVITE_DELETE: OfGuild;
  MEMBER_LIST_UPDATE: MemberListUpdate;
  KEYWORD_HITS_UPDATE: object;
  MENTIONS_UPDATE: MentionsUpdate;
  MESSAGE_ACK: OfChannel<{ message_id: Id; mention_count?: number; manual?: boolean }>;
  MESSAGE_CREATE: Message & { member?: Omit<Member, "user"> };
  MESSAGE_DELETE: Logged<{ id: Id }>;
  MESSAGE_DELETE_BULK: Logged<{ ids: Id[] }>;
  MESSAGE_POLL_VOTE_ADD: Vote;
  MESSAGE_POLL_VOTE_REMOVE: Vote;
  MESSAGE_REACTION_ADD: Reacted;
  MESSAGE_REACTION_REMOVE: Reacted;
  MESSAGE_REACTION_REMOVE_ALL: Logged<{ message_id: Id }>;
  MESSAGE_REACTION_REMOVE_EMOJI: Logged<{ message_id: Id; emoji: Emoji }>;
  /** One that is `redacted` has no content. */
  MESSAGE_UPDATE: Message & { redacted?: boolean };
  POST_STATE_UPDATE: OfGuild<{ id: Id; state: NonNullable<Channel["state"]> }>;
  PRESENCE_UPDATE: WirePresence;
  READ_RECEIPT: OfChannel<Receipt>;
  READ_RECEIPTS_UPDATE: { channel_id: Id };
  READY: Ready;
  RECENT_MENTION_DELETE: { message_id: Id };
  RELATIONSHIP_ADD: Relationship;
  RELATIONSHIP_REMOVE: Relationship;
  RELATIONSHIP_UPDATE: Relationship;
  REMINDER_CREATE: Reminder;
  REMINDER_DELETE: { id: Id };
  REPORT_UPDATE: unknown;
  RESUMED: unknown;
  SAVED_MESSAGE_CREATE: unknown;
  SAVED_MESSAGE_DELETE: { message_id: Id };
  SCHEDULED_MESSAGE_UPDATE: unknown;
  SESSIONS_REPLACE: unknown;
  STAGE_INSTANCE_CREATE: StageInstance;
  STAGE_INSTANCE_DELETE: StageInstance;
  STAGE_INSTANCE_UPDATE: StageInstance;
  THREAD_CREATE: Channel & { newly_created?: boolean };
  THREAD_DELETE: Channel;
  THREAD_LIST_SYNC: OfGuild<{ channel_ids?: Id[]; threads: Channel[]; members: { id: Id }[] }>;
  THREAD_MEMBER_UPDATE: { id: Id };
  THREAD_MEMBERS_UPDATE: { id: Id; added_members?: { user_id: Id }[]; removed_member_ids?: Id[] };
  THREAD_UPDATE: Channel;
  TYPING_START: OfChannel<{ guild_id?: Id; user_id: Id; member?: Member }>;
  USER_GUILD_SETTINGS_UPDATE: GuildSettings;
  USER_DRAFT_UPDATE: DraftText & { channel_id: Id };
  USER_NOTE_UPDATE: { id: Id; note: string };
  USER_REMOTES_UPDATE: { home?: { mentions: number; ringing: boolean; reachable: boolean } };
  USER_SETTINGS_UPDATE: Settings;
  USER_UPDATE: OwnUser;
  STREAM_REFUSAL: { code: number; message: string };
  VOICE_CHANNEL_EFFECT_SEND: OfChannel<{
    user_id: Id;
    sound_id?: Id;
    sound_volume?: number;
    emoji?: { id: Id | null; name: string | null } | null;
  }>;
  VOICE_CHANNEL_STATUS_UPDATE: VoiceStatus;
  VOICE_REFUSAL: OfChannel<{ code: number; message: string }>;
  VOICE_SERVER_UPDATE: OfChannel<{ token: string; guild_id?: Id | null }>;
  VOICE_STATE_UPDATE: VoiceState & { member?: Member };
  WATCH_ACK: WatchAck;
  WEBHOOKS_UPDATE: OfGuild;
}

/** The events that the client emits itself. */
export interface ClientEvents {
  /** A new message has one of the person's keywords. */
  KEYWORD_HIT: Message;
  /** These messages are no unread hits any more. */
  KEYWORD_HITS_ENDED: { channel_id: Id; ids: Id[] };
  CHANNEL_PRESSED: Channel;
  /** A channel whose earlier events were missed. */
  CHANNEL_WATCHED: Id;
  /** The name of a command that a text mentions, with its slash. */
  COMMAND_PRESSED: string;
  /** A page that a text names with `<id:…>`. */
  GUILD_PAGE_PRESSED: { guild: Id | undefined; page: string };
  /** A guild that the person is about to leave or delete. */
  GUILD_LEAVING: Id;
  /** A message in an open channel. */
  JUMP_PRESSED: OfChannel<{ id: Id }>;
  /** For the field of this channel. */
  LINK_INSERTED: OfChannel<{ link: string }>;
  LOGGED_OUT: undefined;
  /** A user. */
  MENTION_PRESSED: Id;
  /** A tab of the picker. */
  PICKER_PRESSED: string;
  /** The search is aimed at this forum. `write`: the words are to become the title of a new post. */
  POSTS_SEARCHED: OfChannel<{ words: string; write: boolean }>;
  /** An action. */
  SHORTCUT: string;
  /** Nothing was watched until now. */
  WATCH_RESUMED: undefined;
  /** The path of one of the page's own requests other than GET, when it has succeeded or failed. */
  WRITE_ENDED: string;
}

export interface Events extends GatewayEvents, ClientEvents {}

/** One of these events with its own payload. A test of `t` narrows `d`. */
export type EventOf<Name extends keyof Events> = { [N in Name]: { readonly t: N; readonly d: Events[N] } }[Name];

export type GatewayEvent = EventOf<keyof GatewayEvents>;
