import type { Id } from "./model/types";

/** The place that an address of the client stands for. */
export type Place =
  | { at: "home" | "login" | "register" | "friends" | "nowhere" }
  | { at: "invite"; code: string }
  /** `guild: null`: direct messages. Without a channel: the list of them. */
  | { at: "channel"; guild: Id | null; channel?: Id; message?: Id }
  | { at: "settings"; page?: string; item?: string }
  | { at: "guild-settings"; guild: Id; page?: string; item?: string }
  | { at: "person"; user: Id }
  /** A bot asks to be put into a guild: what bot libraries print as its link. */
  | { at: "add-bot"; application: Id; permissions: string; guild?: Id };

/** Reads an address: path and query, as it stands behind the origin. */
export function placeAt(address: string): Place {
  const [path = "", query = ""] = address.split(/[?#]/);
  const parts = path.split("/").filter(Boolean).map(decoded);
  const [first, second, third, fourth] = parts;
  const length = parts.length;
  if (length === 0) return { at: "home" };
  if ((first === "login" || first === "register") && length === 1) return { at: first };
  if (first === "invite" && second && length === 2) return { at: "invite", code: second };
  if (first === "channels" && second === "@me" && third === "friends" && length === 3) return { at: "friends" };
  if (first === "channels" && isId(second) && third === "settings" && length <= 5) {
    return { at: "guild-settings", guild: second, ...some({ page: fourth, item: parts[4] }) };
  }
  if (first === "channels" && (second === "@me" || isId(second)) && length <= 4) {
    if (!parts.slice(2).every(isId)) return { at: "nowhere" };
    return { at: "channel", guild: second === "@me" ? null : second, ...some({ channel: third, message: fourth }) };
  }
  if (first === "settings" && length <= 3) return { at: "settings", ...some({ page: second, item: third }) };
  if (first === "people" && isId(second) && length === 2) return { at: "person", user: second };
  if (first === "oauth2" && second === "authorize" && length === 2) {
    const asked = new URLSearchParams(query);
    const application = asked.get("client_id") ?? undefined;
    const guild = asked.get("guild_id") ?? undefined;
    const permissions = asked.get("permissions") ?? "0";
    if (isId(application) && /^\d{1,20}$/.test(permissions)) {
      return { at: "add-bot", application, permissions, ...some({ guild: isId(guild) ? guild : undefined }) };
    }
  }
  return { at: "nowhere" };
}

/** The address that people can share and bookmark; `placeAt` reads it back. */
export function addressOf(place: Place): string {
  switch (place.at) {
    case "home":
    case "nowhere":
      return "/";
    case "login":
    case "register":
      return `/${place.at}`;
    case "friends":
      return "/channels/@me/friends";
    case "invite":
      return joined("invite", place.code);
    case "channel":
      return joined("channels", place.guild ?? "@me", place.channel, place.message);
    case "settings":
      return joined("settings", place.page, place.item);
    case "guild-settings":
      return joined("channels", place.guild, "settings", place.page, place.item);
    case "person":
      return joined("people", place.user);
    case "add-bot": {
      const query = new URLSearchParams({ client_id: place.application, scope: "bot", permissions: place.permissions });
      if (place.guild) query.set("guild_id", place.guild);
      return `/oauth2/authorize?${query}`;
    }
  }
}

/** The address of a channel, or of a message in it. */
export function channelAddress(channel: { id: Id; guild_id?: Id }, message?: Id): string {
  return addressOf({ at: "channel", guild: channel.guild_id ?? null, channel: channel.id, ...some({ message }) });
}

function joined(...parts: (string | undefined)[]): string {
  return parts
    .map((part) => (part === undefined ? "" : `/${part === "@me" ? part : encodeURIComponent(part)}`))
    .join("");
}

function isId(text: string | undefined): text is Id {
  return text !== undefined && /^\d{1,20}$/.test(text);
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

type Some<T> = { [K in keyof T]?: Exclude<T[K], undefined> };

/** The object without the keys that stand for nothing. */
function some<T extends object>(object: T): Some<T> {
  return Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined)) as Some<T>;
}
