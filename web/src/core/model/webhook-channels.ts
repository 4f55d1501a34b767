import type { Store } from "../store/store";
import { Permission } from "./permissions";
import { type Channel, ChannelType, type Id } from "./types";

const homes: readonly number[] = [
  ChannelType.text,
  ChannelType.news,
  ChannelType.voice,
  ChannelType.forum,
  ChannelType.media,
];

/** The channels of a guild into which the user may put a webhook. */
export function webhookChannels(store: Store, guild: Id): Channel[] {
  return store
    .channelsOf(guild)
    .filter(({ id, type }) => homes.includes(type) && store.permissions({ channel: id }) & Permission.manageWebhooks);
}
