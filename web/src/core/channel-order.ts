import { type Channel, ChannelType, type Id } from "./model/types";
import { client } from "./start";
import { isFavorite } from "./store/favorites";

/** A guild's channels, or with null the DMs, in the order of the sidebar and with the threads that the person follows. */
export function listedChannels(guild: Id | null): Channel[] {
  const { store } = client;
  const rank = ({ id }: Channel) => Number(!isFavorite(store.settings.get(), id));
  return (guild ? store.channelsOf(guild) : store.directChannels())
    .filter(({ type }) => type !== ChannelType.category)
    .sort((a, b) => rank(a) - rank(b))
    .flatMap((one) => [one, ...store.followedThreads(one.id)]);
}

/** The DMs, as null, and then the guilds in the order of the rail. */
export const listedGuilds = (): (Id | null)[] => [null, ...client.store.guildOrder.get()];

/** Whether a channel is unread. A muted or hidden one counts only with a mention. */
export function needsReading(channel: Channel): boolean {
  const { store } = client;
  const { unread, mentions } = store.unread({ channel: channel.id });
  return mentions > 0 || (unread && !store.isMuted(channel) && !store.isHidden(channel));
}
