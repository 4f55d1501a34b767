import { type Channel, ChannelType, type Id } from "../model/types";
import { client } from "../start";
import { declareQuery } from "./query";

const pluginQuery = declareQuery("/users/{}/plugin", {
  events: ["GUILD_CREATE", "GUILD_DELETE"],
  eventsIf: {
    GUILD_MEMBER_ADD: ({ user }, [bot]) => user.id === bot,
    GUILD_MEMBER_REMOVE: ({ user }, [bot]) => user.id === bot,
    GUILD_MEMBERS_REFRESH: ({ guild_id }, [bot]) => !!client.store.members(guild_id).peek(bot),
  },
});

/** The plugin that a user is the bot of, if it belongs to one of the reader's guilds. Call it inside `useValue`. */
export function pluginOf(user: Id | undefined) {
  // A user whom the store lacks may be a bot.
  const known = user && client.store.users.get(user);
  return user && (!known || known.bot) ? pluginQuery(user).read().data?.plugin : undefined;
}

/** A conversation's title. A plugin has the same name in every community, so its community follows. Call it inside `useValue`. */
export function conversationName(channel: Channel): string {
  const peer = channel.type === ChannelType.direct ? channel.recipients?.[0] : undefined;
  const guild = peer?.bot ? pluginOf(peer.id)?.guild_id : undefined;
  return [client.store.titleOf(channel), guild && client.store.guilds.get(guild)?.name].filter(Boolean).join(" · ");
}
