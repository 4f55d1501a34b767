import { markdownWords } from "words/markdown";
import { words } from "../../core/i18n/strings";
import { ago, clock, clockWithSeconds, dateAndTime, fullDate, longDate, shortDate } from "../../core/i18n/times";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import type { Names } from "./excerpt";

/** Returns the display names for mentions in their context: read within a `useValue`. */
export function namesIn(guild: Id | undefined): Names {
  const { store } = client;
  return {
    user: (id) => store.nameOf(id, guild),
    role: (id) => (guild && store.roles(guild).get(id)?.name) || words(markdownWords).deletedRole,
    channel: (id) => store.channels.get(id)?.name || words(markdownWords).hiddenChannel,
    time: written,
  };
}

const styles: Readonly<Record<string, (time: number) => string>> = {
  t: clock,
  T: clockWithSeconds,
  d: shortDate,
  D: longDate,
  f: dateAndTime,
  F: fullDate,
  R: ago,
};

/** A moment in one of Discord's styles. What no calendar has stays a number. */
export function written(seconds: number, style: string): string {
  const time = seconds * 1000;
  return Number.isNaN(new Date(time).getTime()) ? String(seconds) : (styles[style] ?? dateAndTime)(time);
}
