import { retryRateLimited } from "../../core/api/rate-limit";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";

/** The channel beside which the panel was opened. */
export interface Origin {
  guild: Id | undefined;
  channel: Id;
  /** The channel if it is a forum, or the forum of a post. */
  forum?: Id | undefined;
}

/** `here` is the origin's guild, or else its conversation. */
export const places = ["here", "directs", "everywhere"] as const;
export type Place = (typeof places)[number];

/** Where to search. With `forum`, only in its posts. */
export interface Scope extends Origin {
  place: Place;
}

/** Asks for one page, without an exact total. The answer may be that the index is still being built. */
export function search({ guild, channel, place }: Scope, query: string, signal?: AbortSignal) {
  const here = guild ? (`/guilds/${guild}` as const) : (`/channels/${channel}` as const);
  const base = place === "here" ? here : ("/users/@me" as const);
  const path = `${base}/messages/search?${query}&exact_total=false${place === "directs" ? "&dms=true" : ""}` as const;
  return retryRateLimited(() => client.api.get(path, {}, signal), signal);
}

/** Those with this name whose messages the person may read: also former members and webhooks. */
export async function findAuthors({ guild, channel, place }: Scope, query: string) {
  const here = guild ? { guild_id: [guild] } : { channel_id: [channel] };
  const where = { here, directs: { dms: true }, everywhere: {} }[place];
  return (await retryRateLimited(() => client.api.get("/users/@me/messages/authors", { query, ...where }))).authors;
}
