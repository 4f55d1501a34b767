import type { StandingOrder } from "../api/routes.generated";
import type {
  Channel,
  Guild,
  GuildSettings,
  Id,
  Member,
  OwnUser,
  ReadState,
  Relationship,
  Role,
  Settings,
  StageInstance,
  Status,
  User,
  VoiceState,
} from "./types";

/** The types that only events carry (docs/api/protocol.md, "READY and GUILD_CREATE"). */
export interface WirePresence {
  user: { id: Id };
  guild_id?: Id;
  status: Status;
  activities: { type: number; name: string; state?: string; emoji?: { name: string } }[];
}

export interface ChannelUnread {
  channel_id: Id;
  last_message_id: Id;
  /** All messages after `last_message_id` up to this one are deleted. */
  deleted_up_to?: Id;
  /** It is an archived thread that the person follows, which the store may lack. */
  followed?: true;
}

/** The part of a draft that the account keeps. `title` is that of a new post. */
export interface DraftText {
  content: string;
  title: string;
}

export interface MentionsUpdate {
  channel_id: Id;
  /** The read mark. */
  message_id: Id | null;
  mention_count: number;
}

/** Without `user_ids`, only the counts have changed. */
export interface MemberListUpdate {
  guild_id: Id;
  channel_id: Id;
  range: [number, number];
  member_count: number;
  groups: { id: Id | "online" | "offline"; count: number }[];
  user_ids?: Id[];
  members?: Member[];
  presences?: WirePresence[];
}

export interface GuildCreate extends Guild, LiveGuildFields {
  roles: Role[];
  channels: Channel[];
  threads?: Channel[];
  members: Member[];
  presences: WirePresence[];
  voice_states: VoiceState[];
  stage_instances?: StageInstance[];
  soundboard_sounds?: unknown[];
}

export interface Ready {
  /** The server's public origin, as a WebSocket's. */
  resume_gateway_url: string;
  session_id?: string;
  user: OwnUser;
  guilds: (GuildCreate | { id: Id; unavailable: true })[];
  private_channels: Channel[];
  relationships: Relationship[];
  presences: WirePresence[];
  read_state: { entries: (ReadState & { id: Id })[] };
  deleted_tails?: ChannelUnread[];
  /** The archived threads that the person follows and has not read. */
  unread_threads?: Channel[];
  drafts?: (DraftText & { channel_id: Id })[];
  user_settings: Settings;
  user_guild_settings: { entries: GuildSettings[] };
  users: User[];
  list_versions?: ListVersions;
  announcement?: StandingOrder;
  /** Only in a snapshot: the rows of the live tables, by name. */
  saved_tables?: Record<string, [string, unknown][]>;
}

/** What the sidebar and the quick switcher need of a scheduled event. */
export interface EventSummary {
  id: Id;
  guild_id: Id;
  name: string;
  /** 1 is scheduled and 2 active. */
  status: number;
}

/** The status of the voice channel `id`. Null clears it. */
export interface VoiceStatus {
  id: Id;
  guild_id: Id;
  status: string | null;
}

/** The keys of GUILD_CREATE that live tables keep. The guild's row leaves them out, because its copy would go stale. */
export interface LiveGuildFields {
  guild_scheduled_events?: EventSummary[];
  voice_statuses?: VoiceStatus[];
}

/** An empty list has "". Without a version, only a request can tell. */
export type ListVersions = { [Name in ListName]?: string | null } & { push?: string[] };
export type ListName =
  | "saved_messages"
  | "scheduled_messages"
  | "reminders"
  | "join_requests"
  | "moves"
  | "remotes"
  | "server";
