import { markdownStrings } from "strings/markdown";
import { getStrings } from "../../core/i18n/strings";
import { formatTimestamp } from "../../core/i18n/times";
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
