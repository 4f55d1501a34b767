import { visit } from "../core/frecency";
import type { Channel, Id } from "../core/model/types";
import { ChannelType } from "../core/model/types";
import { readTexts, remembered } from "../core/persisted";
import { addressOf, type Place } from "../core/routes";
import { client } from "../core/start";

/** The channel that was open last in each guild, and the guild under "guild"; "@me" stands for direct messages. */
const visited = remembered<Readonly<Record<string, string>>>("visited", {}, readTexts);

/** The room that was open last: where settings lead back to. */
let room = "/";

export function lastRoom(): string {
  return room;
}

export function remember(place: Place): void {
  room = addressOf(place);
  if (place.at !== "channel" || !place.channel) return;
  visit(place.channel);
  if (place.guild) visit(place.guild);
  const guild = place.guild ?? "@me";
  const known = visited.get();
  if (known[guild] === place.channel && known.guild === guild) return;
  visited.set({ ...known, [guild]: place.channel, guild });
}

/** The channel to open in a guild when none is named: the last one, else the first to write in. */
export function channelOf(guild: Id): Id | undefined {
  const list = client.store.channelsOf(guild).filter(({ type }) => type !== ChannelType.category);
  const last = visited.get()[guild];
  return (list.find(({ id }) => id === last) ?? list[0])?.id;
}

/** Where the app opens: where the person was last. Undefined for somebody who is nowhere yet. */
export function homeAddress(): string | undefined {
  const { store } = client;
  const known = visited.get();
  const guild = known.guild;
  if (guild === "@me" && store.channels.peek(known["@me"] ?? "")) {
    return addressOf({ at: "channel", guild: null, ...(known["@me"] ? { channel: known["@me"] } : {}) });
  }
  const first = guild && store.guilds.peek(guild) ? guild : store.guildOrder.get()[0];
  if (!first)
    return store.directChannels().length + store.relationships.size > 0
      ? addressOf({ at: "channel", guild: null })
      : undefined;
  const channel = channelOf(first);
  return addressOf({ at: "channel", guild: first, ...(channel ? { channel } : {}) });
}

export function isWritable(channel: Channel | undefined): channel is Channel {
  return channel !== undefined && channel.type !== ChannelType.category;
}
