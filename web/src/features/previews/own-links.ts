import type { Id } from "../../core/model/types";
import { parseRoute } from "../../core/routes";
import { previewedLinks } from "../markdown/links";

/** A link to an invite or a message of this server. */
export type OwnLink = { code: string } | { channel: Id; message: Id };

const maxLinks = 5;

/** The links of a text that get a card, each once. */
export function ownLinks(text: string, ownPath: (url: string) => string | undefined): OwnLink[] {
  const found = new Map<string, OwnLink>();
  for (const url of previewedLinks(text)) {
    const route = parseRoute(ownPath(url) ?? "");
    if (route.at === "invite" && /^\w{1,32}$/.test(route.code)) found.set(route.code, { code: route.code });
    if (route.at === "channel" && route.channel && route.message) {
      found.set(route.message, { channel: route.channel, message: route.message });
    }
  }
  return [...found.values()].slice(0, maxLinks);
}
