import { Cell } from "../../core/reactive";
import { client } from "../../core/start";

/** Loads with the first link to Discord. */
const discordLinks = new Cell<typeof import("./discord-link") | undefined>(undefined);

/**
 * The path that a link has on this server. Bots and old messages write Discord's host before this server's ids and codes, so such a
 * link counts if what it names is here. Read it inside `useValue`.
 */
export function ownPath(url: string): string | undefined {
  if (!URL.canParse(url)) return undefined;
  const link = new URL(url);
  if (link.origin === location.origin || link.origin === client.store.origin.get()) {
    // Two slashes in front would name another host.
    return link.pathname.replace(/^\/+/, "/") + link.search + link.hash;
  }
  if (!link.host.includes("discord")) return undefined;
  const loaded = discordLinks.get();
  if (!loaded) import("./discord-link").then((module) => discordLinks.set(module), console.warn);
  return loaded?.resolveDiscordLink(link);
}
