/** The objects of the wire contract (docs/api/protocol.md, "Objects"), with the keys that the client reads. */
import type * as api from "../api/routes.generated";

type StoreModels = { Channel: Channel; Guild: Guild; Invite: Invite; Message: Message };
declare module "../api/routes.generated" {
  interface Models extends StoreModels {}
}

/** A generated type with fields that a row may lack, because some events and the rows that the client makes leave them out. */
type Lacking<T, Key extends keyof T> = Omit<T, Key> & Partial<Pick<T, Key>>;

export type Id = string;
/** A 64-bit set as a decimal string; see core/model/permissions.ts. */
export type Bits = string;

/** A generated type whose `Own` fields replace those of the same name. */
export type Replacing<T, Own> = Omit<T, keyof Own> & Own;

export interface User
  extends Lacking<api.User, "discriminator" | "public_flags" | "flags" | "banner" | "accent_color"> {
  /** Set by `store.displayUser`: the avatar is that of this guild. */
  avatar_guild?: Id;
}

export type OwnUser = User & Lacking<Omit<api.OwnUser, keyof api.User>, "mfa_enabled" | "verified" | "pronouns">;

export type Member = Pick<api.Member, "roles" | "nick" | "joined_at"> &
  Partial<Omit<api.Member, "user">> & { user: User };

export type Role = Lacking<api.Role, "colors" | "icon" | "unicode_emoji"> & { flags?: number };

/** `type` is 0 for a role, and 1 for a member. */
export type Overwrite = api.Overwrite & { type: 0 | 1 };

export const ChannelType = {
  text: 0,
  direct: 1,
  voice: 2,
  group: 3,
  category: 4,
  news: 5,
  thread: 11,
  privateThread: 12,
  stage: 13,
  forum: 15,
  media: 16,
} as const;

/** An emoji as a forum names it: one of its guild by id, or a character. */
export type ForumEmoji = Required<api.ForumEmoji>;

export type ForumTag = Required<api.ForumTag>;

/** Only threads have `thread_metadata`, and only posts `applied_tags`. */
export type Channel = Replacing<api.ChannelSchema, ChannelFields>;
interface ChannelFields {
  permission_overwrites?: Overwrite[];
  /** Set while visitors may read the channel. */
  publication?: { include_past: boolean; invite_code: string | null } | null;
  /** Replaces the community's. */
  retention?: Retention | undefined;
  recipients?: User[];
  owner_id?: Id;
  /** Present when the person has joined the thread. */
  member?: { id?: Id; user_id?: Id; flags?: number } | undefined;
  /** See core/model/forum.ts. */
  flags?: number;
  available_tags?: ForumTag[];
  default_reaction_emoji?: ForumEmoji | null;
  thread_metadata?: Lacking<api.ThreadMetadata, "create_timestamp">;
}

/** Whether it is a voice channel or a stage. */
export function isVoice({ type }: Channel): boolean {
  return type === ChannelType.voice || type === ChannelType.stage;
}

export function isThread(channel: Channel | undefined): boolean {
  return channel?.thread_metadata !== undefined;
}

/** Whether a channel holds posts instead of messages. */
export function isForum(channel: Channel | undefined): boolean {
  return channel?.type === ChannelType.forum || channel?.type === ChannelType.media;
}

/** Whether it is a thread of a forum. Its first message has its id. */
export function isPost(channel: Channel | undefined): boolean {
  return channel?.applied_tags !== undefined;
}

export interface Emoji {
  id: Id | null;
  name: string;
  animated?: boolean;
}

/** `roles` may use it, and none means every member. */
export type GuildEmoji = Lacking<api.GuildEmoji, "animated" | "available" | "roles">;

/** What a message keeps of a sticker. `format_type` is 1 for PNG, 2 for APNG and 4 for GIF. */
export type StickerItem = api.StickerItem;

export type Sticker = api.Sticker;

export interface Guild extends api.GuildBrief, api.GuildOptions {
  description: string | null;
  owner_id: Id;
  system_channel_id: Id | null;
  emojis: GuildEmoji[];
  retention?: Retention | undefined;
  /** When the pauses of invites and direct messages end. */
  incidents_data?: { invites_disabled_until: string | null; dms_disabled_until: string | null } | null;
  /** A snapshot of an older version lacks them. */
  stickers?: Sticker[];
  member_count?: number;
  large?: boolean;
  /** Its owner cannot be reached for the moment. */
  unavailable?: boolean;
}

/** What the file of a voice message says about its sound. */
export interface Recording {
  duration_secs: number;
  /** Loudness over time, a byte a sample, in base64. */
  waveform: string;
}

/** `placeholder` is a ThumbHash in base64, which shows until the picture has loaded. */
export type Attachment = Lacking<api.Attachment, "proxy_url">;

export interface Reaction {
  emoji: Emoji;
  count: number;
  me: boolean;
}

type EmbedMedia = Pick<Attachment, "url" | "proxy_url" | "width" | "height" | "description">;

export interface Embed extends api.Embed {
  image?: EmbedMedia;
  thumbnail?: EmbedMedia;
  video?: EmbedMedia;
  provider?: { name: string; url?: string };
}

/** Whether the server made an embed of a link. */
export const isPreview = ({ type = "" }: Embed): boolean => /^(link|article|image|video|gifv)$/.test(type);

/** The flags of a message that was published to following channels, and of its copy there. */
export const publishedFlag = 1;
export const copyFlag = 2;
export const suppressEmbedsFlag = 4;

/** The flag of a message that notifies nobody. */
export const silentFlag = 4096;
export const voiceFlag = 8192;
/** It is an answer, which the plugin that started its thread passes on. */
export const answerFlag = 1 << 26;
/** It came over the bridge from Discord. */
export const bridgedFlag = 1 << 28;
/** The server sent it at a time that its author chose. */
export const scheduledFlag = 1 << 29;

export const MessageType = {
  plain: 0,
  added: 1,
  removed: 2,
  call: 3,
  renamed: 4,
  icon: 5,
  pin: 6,
  join: 7,
  thread: 18,
  reply: 19,
  menuCommand: 23,
  autoMod: 24,
  pollResult: 46,
  messageMoved: 200,
} as const;

type MessageContent = Replacing<
  Omit<api.MessageContent, "components">,
  { mentions: User[]; attachments: Attachment[]; embeds: Embed[] }
>;
type ForwardedFields = "content" | "attachments" | "embeds" | "sticker_items" | "timestamp" | "flags";
type MessageParts = "author" | "tts" | "poll" | "reactions" | "message_reference" | "message_snapshots" | "interaction";

export interface Message extends Omit<api.MessageSchema, keyof api.MessageContent | MessageParts>, MessageContent {
  author: User;
  reactions?: Reaction[];
  message_reference?: { type?: number; channel_id: Id; message_id?: Id; guild_id?: Id };
  /** The content of a forwarded message. */
  message_snapshots?: { message: Pick<Message, ForwardedFields | Extract<keyof Message, "components">> }[];
  /** The command that a bot answers. */
  interaction?: { name: string; user: User };
}

/** Whether a message's author is only a name and a picture. A bot's answer to a command also has a `webhook_id`, but comes from a user. */
export function isByWebhook(message: Pick<Message, "author" | "webhook_id" | "application_id">): boolean {
  return Boolean(message.webhook_id) && message.application_id !== message.author.id;
}

/** Whether a user wrote the message, as opposed to a system message. */
export function isUserMessage({ type }: Message): boolean {
  return (
    type === MessageType.plain ||
    type === MessageType.reply ||
    (type >= 20 && type < MessageType.messageMoved && type !== MessageType.autoMod && type !== MessageType.pollResult)
  );
}

/** A message, or one of its components. */
interface Worded {
  content?: string;
  poll?: { question: { text?: string | null } };
  components?: Worded[];
  spoiler?: boolean;
}

/** A message's text: its content, its poll's question, or the texts of its layout that are no spoilers. */
export function textOf({ content, poll, components = [], spoiler }: Worded): string {
  return content || poll?.question.text || (spoiler ? "" : components.map(textOf).filter(Boolean).join("\n"));
}

export type Status = "online" | "idle" | "dnd" | "offline";

export interface Presence {
  status: Status;
  /** The text of the custom status, when there is one. */
  text: string | null;
  /** What they play, stream, listen to or watch. `type` is Discord's number. */
  activity?: { type: number; name: string };
}

/** That somebody is in a voice channel, and whether they can speak and hear there. */
export interface VoiceState extends Lacking<Omit<api.VoiceState, "member" | "channel_id" | "guild_id">, VoiceExtras> {
  channel_id: Id | null;
  guild_id?: Id | null;
}
type VoiceExtras = "self_video" | "self_stream" | "suppress" | "request_to_speak_timestamp";

/** A stage that is live. */
export type StageInstance = Pick<api.StageInstance, "channel_id" | "topic">;

export const RelationshipType = { friend: 1, blocked: 2, incoming: 3, outgoing: 4 } as const;

export type Relationship = Omit<api.Relationship, "user" | "since"> & { user: User };

export interface ReadState {
  last_message_id: Id | null;
  mention_count: number;
}

export interface Receipt {
  user_id: Id;
  message_id: Id;
  timestamp: string;
}

export interface Invite extends Omit<api.InviteSchema, "guild"> {
  guild: api.GuildBrief & { description: string | null };
}

/** A user's notification settings for a guild, a category or a channel. */
export interface NotificationSettings {
  muted?: boolean;
  /** Without an end, the mute lasts until it is lifted. */
  mute_config?: { end_time: string | null } | null;
  /** 0: all messages, 1: mentions, 2: nothing, 3: as the place around it. */
  message_notifications?: number;
}

/** A person's notification settings for a guild, as `PATCH /users/@me/guilds/{guild}/settings` takes them. */
export interface GuildSettings extends NotificationSettings {
  /** Null for direct messages, which the store keeps under "". */
  guild_id: Id | null;
  suppress_everyone?: boolean;
  suppress_roles?: boolean;
  hide_muted_channels?: boolean;
  /** Left out of the sidebar while the guild has onboarding. */
  hidden_channel_ids?: Id[];
  /** The `joined_at` of the membership whose welcome screen the person has seen. */
  welcomed_for?: string;
  /** The person has agreed to see the guild's age-restricted channels. */
  age_confirmed?: boolean;
  channel_overrides?: (NotificationSettings & { channel_id: Id })[];
}

/** An entry of the guild rail: a folder if it has an id, else a guild on its own. */
export interface GuildFolder {
  readonly id?: number | string | null;
  readonly name?: string | null;
  readonly color?: number | null;
  readonly guild_ids: readonly Id[];
}

export interface Settings {
  /** The colours of this client; `theme` is that of others, and "dark" unless somebody chose. */
  client_theme?: "light" | "dark" | "system" | "contrast";
  /** An accent and a background, as "2746d0/ffffff"; null: the server's. */
  client_colors?: string | null;
  /** The language of this client; null: as the browser. */
  client_language?: string | null;
  right_to_left?: boolean;
  less_motion?: boolean;
  /** Of messages. */
  text_size?: "small" | "normal" | "large" | "larger";
  message_display_compact?: boolean;
  /** Whether `:)` is sent as an emoji; on unless false. */
  convert_emoticons?: boolean;
  /** Whether members of new guilds may not write to the person, and of which guilds they may not. */
  default_guilds_restricted?: boolean;
  restricted_guilds?: Id[];
  friend_source_flags?: { all?: boolean; mutual_friends?: boolean; mutual_guilds?: boolean };
  status?: "online" | "idle" | "dnd" | "invisible";
  custom_status?: { text: string | null; emoji_name?: string | null; expires_at?: string | null } | null;
  read_receipts?: boolean;
  /** Whether a stranger's first DM arrives as a request; on unless false. */
  message_requests?: boolean;
  hide_public_name?: boolean;
  notification_keywords?: string[] | null;
  /** The times are as in "22:30". */
  quiet_hours?: { start: string; end: string; time_zone: string; allowed_user_ids?: Id[] | null } | null;
  /** The order of the guild rail; guilds that are not named come first. */
  guild_folders?: readonly GuildFolder[];
  [key: string]: unknown;
}

/** The ages at which messages and files are deleted. Null is never. */
export type Retention = Required<api.Retention>;
