import { isAfter } from "../model/ids";
import type { Message } from "../model/types";
import { RelationshipType, silentFlag } from "../model/types";
import type { Memory } from "../store/memory-store";
import { calls } from "../store/mentions";

/** Older messages arrived while the page slept: a returning person sees them without a sound. */
const freshness = 60_000;

/** Whether the person wants to hear of a message, by what they have chosen for its guild and channel. */
export function isWanted(store: Memory, message: Message): boolean {
  const me = store.me.get();
  const channel = store.channels.peek(message.channel_id);
  if (!me || !channel || message.author.id === me.id || message.flags & silentFlag) return false;
  if (store.settings.get().status === "dnd") return false;
  if (store.relationships.peek(message.author.id)?.type === RelationshipType.blocked) return false;
  if (store.isMuted(channel)) return false;
  const guild = channel.guild_id;
  if (!guild) return true;
  const settings = store.guildSettings.peek(guild);
  const chosen = [...store.choicesFor(channel), settings].map((one) => one?.message_notifications ?? 3);
  const level = chosen.find((one) => one !== 3) ?? 1;
  if (level === 2) return false;
  // A thread that one has not joined notifies only by a mention.
  if (level === 0 && (!channel.thread_metadata || channel.member)) return true;
  const called = {
    ...message,
    ...(settings?.suppress_everyone && { mention_everyone: false }),
    ...(settings?.suppress_roles && { mention_roles: [] }),
  };
  return calls(called, me.id, store.members(guild).peek(me.id)?.roles ?? [], channel.type);
}

/** Those that nobody has read meanwhile, in this tab or elsewhere, and that are still news. */
export function stillNews(store: Memory, messages: readonly Message[], now: number): Message[] {
  return messages.filter(
    ({ id, channel_id, timestamp }) =>
      isAfter(id, store.readStates.peek(channel_id)?.last_message_id) && now - Date.parse(timestamp) < freshness,
  );
}
