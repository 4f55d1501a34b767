import { markdownStrings } from "strings/markdown";
import { getStrings } from "../../core/i18n/strings";
import {
  formatDateTime,
  formatFullDate,
  formatLongDate,
  formatRelative,
  formatShortDate,
  formatTime,
  formatTimeWithSeconds,
} from "../../core/i18n/times";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import type { Names } from "./excerpt";

/** Returns the display names for mentions in their context: read within a `useValue`. */
export function namesIn(guild: Id | undefined): Names {
  const { store } = client;
  return {
    user: (id) => store.nameOf(id, guild),
    role: (id) => (guild && store.roles(guild).get(id)?.name) || getStrings(markdownStrings).deletedRole,
    channel: (id) => {
      const channel = store.channels.get(id);
      return channel?.name ? store.titleOf(channel) : getStrings(markdownStrings).hiddenChannel;
    },
    time: formatTimestamp,
  };
}

const styles: Readonly<Record<string, (time: number) => string>> = {
  t: formatTime,
  T: formatTimeWithSeconds,
  d: formatShortDate,
  D: formatLongDate,
  f: formatDateTime,
  F: formatFullDate,
  R: formatRelative,
};

/** Formats a time in one of Discord's styles. An invalid date stays a number. */
export function formatTimestamp(seconds: number, style: string): string {
  const time = seconds * 1000;
  return Number.isNaN(new Date(time).getTime()) ? String(seconds) : (styles[style] ?? formatDateTime)(time);
}
