import { isAfter } from "../model/ids";
import type { Guild, Message } from "../model/types";
import { MessageType, RelationshipType, silentFlag } from "../model/types";
import { mentionsUser } from "../store/mentions";
import type { Store } from "../store/store";
import { isQuiet } from "./quiet-hours";

/** Older messages arrived during a sleep, and make no sound. */
export const maxAgeMs = 60_000;

export const allMessagesFeature = "ALL_MESSAGE_NOTIFICATIONS_ENABLED";

/** The `message_notifications` of a member who has chosen none: 0 is all messages, and 1 only mentions. */
export function defaultLevel(guild: Guild | undefined): number {
  return guild?.features?.includes(allMessagesFeature) && (guild.member_count ?? 0) <= 2500 ? 0 : 1;
}

/** Whether the user's settings for the guild and channel ask for a notification. A keyword counts as a mention by name. */
export function shouldNotify(store: Store, message: Message, hasKeyword = false): boolean {
  const me = store.me.get();
  const channel = store.channels.peek(message.channel_id);
  if (!me || !channel || message.author.id === me.id || message.flags & silentFlag) return false;
  // The ring notifies.
  if (message.type === MessageType.call) return false;
  if (store.settings.get().status === "dnd" || isQuiet(store.settings.get(), message.author.id)) return false;
  if (store.relationships.peek(message.author.id)?.type === RelationshipType.blocked) return false;
  if (channel.is_message_request || store.isMuted(channel)) return false;
  const guild = channel.guild_id;
  if (!guild) return true;
  const settings = store.guildSettings.peek(guild);
  const chosen = [...store.notificationSettings(channel), settings].map((one) => one?.message_notifications ?? 3);
  const level = chosen.find((one) => one !== 3) ?? (channel.member ? 0 : defaultLevel(store.guilds.peek(guild)));
  if (level === 2) return false;
  if (hasKeyword) return true;
  // A thread that one has not joined notifies only by a mention.
  if (level === 0 && (!channel.thread_metadata || channel.member)) return true;
  const unsuppressed = {
    ...message,
    ...(settings?.suppress_everyone && { mention_everyone: false }),
    ...(settings?.suppress_roles && { mention_roles: [] }),
  };
  return mentionsUser(unsuppressed, me.id, store.members(guild).peek(me.id)?.roles ?? [], channel.type);
}

/** Returns the messages that are recent and still unread on every device. */
export function recentUnread(store: Store, messages: readonly Message[], now: number): Message[] {
  return messages.filter(
    ({ id, channel_id, timestamp }) =>
      isAfter(id, store.readStates.peek(channel_id)?.last_message_id) && now - Date.parse(timestamp) < maxAgeMs,
  );
}
