import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType } from "../../core/model/types";
import { client } from "../../core/start";

/** What the line under a channel shows; undefined if there is no line. Without a status, it invites those in the channel to set one. */
export function statusOf(channel: Channel): { text: string; isEditable: boolean } | undefined {
  const { id, type, guild_id } = channel;
  const { store } = client;
  if (type !== ChannelType.voice || !guild_id || store.isAgeGated(channel)) return undefined;
  const text = store.voiceStatuses.get(guild_id)?.[id] ?? "";
  const isConnected = store.voiceStates.get(`${guild_id} ${store.me.get()?.id}`)?.channel_id === id;
  if (!text && !isConnected) return undefined;
  const needed = Permission.setVoiceStatus | (isConnected ? 0n : Permission.manageChannels);
  const isEditable = (store.permissions({ channel: id }) & needed) === needed;
  return text || isEditable ? { text, isEditable } : undefined;
}
