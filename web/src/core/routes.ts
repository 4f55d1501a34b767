import type { Id } from "./model/types";

/** A parsed URL of the client. */
export type Route =
  | { at: "home" | "login" | "register" | "friends" | "message-requests" | "nowhere" }
  | { at: "invite"; code: string }
  | LinkRoute
  /** `guild: null`: direct messages. Without a channel: the list of them. `thread` is open beside the channel. `isInbox`: the inbox is the list. */
  | { at: "channel"; guild: Id | null; channel?: Id; message?: Id; thread?: Id; isInbox?: true }
  | { at: "settings"; page?: string; item?: string }
  | { at: "guild-settings"; guild: Id; page?: string; item?: string }
  | { at: "person"; user: Id }
  /** An application or another Flux server asks for consent, or a bot to be added to a guild. The server checks the query. */
  | { at: "authorize"; query: string; isRemote?: true };

/** A page that looks alike to visitors and to those who are logged in. */
export type LinkRoute =
  | { at: "proof" | "template"; code: string }
  /** Where members of a moved guild sign in with Discord. Without a guild: the way back from there. */
  | { at: "move"; guild?: Id }
  /** Logging in with an account on another Flux server. */
  | { at: "home-login" };

/** Parses a path with its query. */
export function parseRoute(url: string): Route {
  const [path = ""] = url.split(/[?#]/);
  const parts = path.split("/").filter(Boolean).map(safeDecode);
  const [first, second, third, fourth, fifth] = parts;
  const length = parts.length;
  if (length === 0) return { at: "home" };
  if ((first === "login" || first === "register" || first === "message-requests") && length === 1) return { at: first };
  if ((first === "invite" || first === "proof" || first === "template") && second && length === 2) {
    return { at: first, code: second };
  }
  if (first === "move" && (length === 1 || (isId(second) && length === 2))) {
    return { at: first, ...omitUndefined({ guild: second }) };
  }
  if (first === "channels" && second === "@me" && third === "friends" && length === 3) return { at: "friends" };
  if (first === "channels" && isId(second) && third === "settings" && length <= 5) {
    return { at: "guild-settings", guild: second, ...omitUndefined({ page: fourth, item: fifth }) };
  }
  if (first === "channels" && isId(second) && isId(third) && fourth === "threads" && isId(fifth) && length === 5) {
    return { at: "channel", guild: second, channel: third, thread: fifth };
  }
  if (first === "inbox" && length === 1) return { at: "channel", guild: null, isInbox: true };
  const isInbox = first === "inbox" && length > 2;
  if ((first === "channels" || isInbox) && (second === "@me" || isId(second)) && length <= 4) {
    if (!parts.slice(2).every(isId)) return { at: "nowhere" };
    return {
      at: "channel",
      guild: second === "@me" ? null : second,
      ...omitUndefined({ channel: third, message: fourth }),
      ...(isInbox && { isInbox }),
    };
  }
  if (first === "settings" && length <= 3) return { at: "settings", ...omitUndefined({ page: second, item: third }) };
  if (first === "people" && isId(second) && length === 2) return { at: "person", user: second };
  if (first === "login" && second === "home" && length === 2) return { at: "home-login" };
  if ((first === "oauth2" || first === "home") && second === "authorize" && length === 2) {
    const query = /^[^#?]*\?([^#]*)/.exec(url)?.[1] ?? "";
    return { at: "authorize", query, ...(first === "home" && { isRemote: true }) };
  }
  return { at: "nowhere" };
}

/** The inverse of `parseRoute`. */
export function routePath(route: Route): string {
  switch (route.at) {
    case "home":
    case "nowhere":
      return "/";
    case "login":
    case "register":
    case "message-requests":
      return `/${route.at}`;
    case "friends":
      return "/channels/@me/friends";
    case "invite":
    case "proof":
    case "template":
      return joinPath(route.at, route.code);
    case "move":
      return joinPath(route.at, route.guild);
    case "channel":
      return joinPath(
        route.isInbox ? "inbox" : "channels",
        route.isInbox && !route.channel ? undefined : (route.guild ?? "@me"),
        route.channel,
        route.thread ? "threads" : route.message,
        route.thread,
      );
    case "settings":
      return joinPath("settings", route.page, route.item);
    case "guild-settings":
      return joinPath("channels", route.guild, "settings", route.page, route.item);
    case "person":
      return joinPath("people", route.user);
    case "authorize":
      return `/${route.isRemote ? "home" : "oauth2"}/authorize?${route.query}`;
    case "home-login":
      return "/login/home";
  }
}

export function isInboxPath(url: string): boolean {
  return "isInbox" in parseRoute(url);
}

/** The path of a channel, or of a message in it. */
export function channelPath(channel: { id: Id; guild_id?: Id }, message?: Id): string {
  return routePath({
    at: "channel",
    guild: channel.guild_id ?? null,
    channel: channel.id,
    ...omitUndefined({ message }),
  });
}

/** The path of a scheduled event, which features/events opens. */
export function eventPath(guild: Id, event: Id): string {
  return joinPath("events", guild, event);
}

function joinPath(...parts: (string | undefined)[]): string {
  return parts
    .map((part) => (part === undefined ? "" : `/${part === "@me" ? part : encodeURIComponent(part)}`))
    .join("");
}

function isId(text: string | undefined): text is Id {
  return text !== undefined && /^\d{1,20}$/.test(text);
}

function safeDecode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

type Defined<T> = { [K in keyof T]?: Exclude<T[K], undefined> };

function omitUndefined<T extends object>(object: T): Defined<T> {
  return Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined)) as Defined<T>;
}
