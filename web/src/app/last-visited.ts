import { subscribe } from "../core/event-bus";
import { recordVisit } from "../core/frecency";
import { ChannelType, type Id } from "../core/model/types";
import { parseStringRecord, persisted } from "../core/persisted";
import { isInboxPath, type Route, routePath } from "../core/routes";
import { client } from "../core/start";
import { currentPath } from "../ui/router";

/** The channel that was open last in each guild, and the guild under "guild"; "@me" stands for direct messages. */
const visited = persisted<Readonly<Record<string, string>>>("visited", {}, parseStringRecord);

/** The path that closing the settings returns to. */
let lastPath = "/";

subscribe({
  LOGGED_OUT() {
    lastPath = "/";
  },
});

export function lastVisitedPath(): string {
  return lastPath;
}

export function rememberRoute(route: Route): void {
  lastPath = routePath(route);
  if (route.at !== "channel" || !route.channel || route.isInbox) return;
  recordVisit(route.channel);
  if (route.guild) recordVisit(route.guild);
  const guild = route.guild ?? "@me";
  const known = visited.get();
  if (known[guild] === route.channel && known.guild === guild) return;
  visited.set({ ...known, [guild]: route.channel, guild });
}

/** The channel to open when a route names only a guild: the last visited one, else the first. */
export function defaultChannel(guild: Id): Id | undefined {
  const list = client.store.channelsOf(guild).filter(({ type }) => type !== ChannelType.category);
  const last = visited.get()[guild];
  return (list.find(({ id }) => id === last) ?? list[0])?.id;
}

/** The channel of a guild, or with null the conversation, that was open last, if it is still there. */
export function lastChannel(guild: Id | null): Id | undefined {
  return client.store.channels.peek(visited.get()[guild ?? "@me"] ?? "")?.id;
}

/** The path at which the app opens. Undefined for a user without guilds, conversations or friends. */
export function homePath(): string | undefined {
  const { store } = client;
  const { guild } = visited.get();
  const conversation = guild === "@me" && lastChannel(null);
  if (conversation) return routePath({ at: "channel", guild: null, channel: conversation });
  const first = guild && store.guilds.peek(guild) ? guild : store.guildOrder.get()[0];
  if (!first)
    return store.directChannels().length + store.messageRequests().length + store.relationships.size > 0
      ? routePath({ at: "channel", guild: null })
      : undefined;
  const channel = defaultChannel(first);
  return routePath({ at: "channel", guild: first, ...(channel ? { channel } : {}) });
}

/** Where a phone's back arrow and swipe lead: within the inbox to its list, from a thread to its channel, and otherwise to the list. */
export function backRoute(guild: Id | null, from: Id | undefined): Route {
  if (isInboxPath(currentPath.get())) return { at: "channel", guild: null, isInbox: true };
  const { thread_metadata, parent_id } = client.store.channels.peek(from ?? "") ?? {};
  return { at: "channel", guild, ...(thread_metadata && parent_id && { channel: parent_id }) };
}
