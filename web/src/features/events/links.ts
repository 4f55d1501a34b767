import type { Message } from "../../core/model/types";
import { suppressEmbedsFlag } from "../../core/model/types";
import { previewedLinks } from "../markdown/links";
import { ownPath } from "../markdown/own-path";
import type { EventIds } from "./event";

const maxCards = 3;

/** The event that a path names. */
export function eventAt(path: string | undefined): EventIds | undefined {
  const [, guild_id, id] = /^\/events\/(\d{1,20})\/(\d{1,20})\/?(\?|#|$)/.exec(path ?? "") ?? [];
  return guild_id && id ? { guild_id, id } : undefined;
}

/** The events that a message links to. Read it inside `useValue`. */
export function linkedEvents({ content, flags }: Message): EventIds[] {
  if (flags & suppressEmbedsFlag || !content.includes("/events/")) return [];
  const found = previewedLinks(content).flatMap((url) => eventAt(ownPath(url)) ?? []);
  return [...new Map(found.map((ids) => [ids.id, ids])).values()].slice(0, maxCards);
}
