import { isAfter } from "../model/ids";
import type { Message } from "../model/types";
import { RelationshipType } from "../model/types";
import type { Memory } from "../store/memory";
import { calls } from "../store/mentions";

/** Older messages arrived while the page slept: a returning person sees them without a sound. */
const freshness = 60_000;
/** The flag of a message whose author wants to disturb nobody. */
const silent = 4096;

/** Whether the person wants to hear of a message, by what they have chosen for its guild and channel. */
export function isWanted(store: Memory, message: Message): boolean {
  const me = store.me.get();
  const channel = store.channels.peek(message.channel_id);
  if (!me || !channel || message.author.id === me.id || message.flags & silent) return false;
  if (store.settings.get().status === "dnd") return false;
  if (store.relationships.peek(message.author.id)?.type === RelationshipType.blocked) return false;
  if (store.isMuted(channel)) return false;
  const guild = channel.guild_id;
  if (!guild) return true;
  const settings = store.guildSettings.peek(guild);
  const own = settings?.channel_overrides?.find(({ channel_id: id }) => id === channel.id);
  const level = own?.message_notifications ?? settings?.message_notifications ?? 1;
  if (level !== 1) return level === 0;
  const isForAll = message.mention_everyone && settings?.suppress_everyone === true;
  const called = isForAll ? { ...message, mention_everyone: false } : message;
  return calls(called, me.id, store.members(guild).peek(me.id)?.roles ?? [], channel.type);
}

/** Those that nobody has read meanwhile, in this tab or elsewhere, and that are still news. */
export function stillNews(store: Memory, messages: readonly Message[], now: number): Message[] {
  return messages.filter(
    ({ id, channel_id, timestamp }) =>
      isAfter(id, store.readStates.peek(channel_id)?.last_message_id) && now - Date.parse(timestamp) < freshness,
  );
}
