import { isAfter } from "../model/ids";
import { type Id, type Message, MessageType, RelationshipType, scheduledFlag } from "../model/types";
import type { MemoryStore } from "./memory-store";
import { mentionsUser } from "./mentions";

/** Where the server stops counting. */
const maxCount = 1000;

/** Stores a mark and a count. The mark "0" is none, and a channel with neither has no entry. */
export function putReadState(store: MemoryStore, channel: Id, mark: Id | null | undefined, count = 0): void {
  const last_message_id = mark && mark !== "0" ? mark : null;
  if (last_message_id || count) store.readStates.put(channel, { last_message_id, mention_count: count });
  else store.readStates.delete(channel);
}

/** Marks a channel as read up to a message, as the server will: only forward. */
export function markRead(store: MemoryStore, channel: Id, message: Id): void {
  const mark = store.readStates.peek(channel)?.last_message_id;
  putReadState(store, channel, isAfter(mark, message) ? mark : message);
}

/** A new message is the one change of a badge that the server does not send (protocol 10.7). */
export function countMessage(store: MemoryStore, message: Message): void {
  const me = store.me.get();
  const channel = store.channels.peek(message.channel_id);
  if (!me || !channel) return;
  if (message.author.id === me.id) {
    const isAutomatic = message.type === MessageType.pollResult || message.type === MessageType.autoMod;
    if (!isAutomatic && !(message.flags & scheduledFlag)) markRead(store, channel.id, message.id);
    return;
  }
  const { last_message_id: mark, mention_count = 0 } = store.readStates.peek(channel.id) ?? {};
  if (channel.is_message_request || (channel.thread_metadata && !channel.member && !mark)) return;
  if (store.relationships.peek(message.author.id)?.type === RelationshipType.blocked) return;
  const roles = channel.guild_id ? (store.members(channel.guild_id).peek(me.id)?.roles ?? []) : [];
  if (mentionsUser(message, me.id, roles, channel.type) && isAfter(message.id, mark)) {
    putReadState(store, channel.id, mark, Math.min(mention_count + 1, maxCount));
  }
}
