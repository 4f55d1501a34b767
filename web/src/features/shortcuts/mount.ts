import { listedChannels, listedGuilds, needsReading } from "../../core/channel-order";
import { emit } from "../../core/event-bus";
import type { Channel, Id } from "../../core/model/types";
import { channelPath, parseRoute, routePath } from "../../core/routes";
import { client } from "../../core/start";
import { keepFocus } from "../../ui/keep-focus";
import { currentPath, navigate } from "../../ui/router";
import { isForPage, type Shortcut, shortcuts, shortcutsOf } from "../../ui/shortcuts";
import { nextAfter } from "./next-after";

interface Here {
  readonly guild: Id | null;
  readonly channel?: Id | undefined;
}

const isUnread = ({ id }: { id: Id }) => client.store.unread({ channel: id }).unread;

function toChannel(list: readonly Channel[], here: Here, by: -1 | 1, predicate?: typeof needsReading): void {
  const next = nextAfter(
    list,
    list.findIndex(({ id }) => id === here.channel),
    by,
    predicate,
  );
  if (next) navigate(channelPath(next));
}

/** The channels of all communities, beginning with the open one's. */
function allChannels({ guild }: Here): Channel[] {
  const guilds = listedGuilds();
  const index = guilds.indexOf(guild);
  return [...guilds.slice(index), ...guilds.slice(0, index)].flatMap(listedChannels);
}

function toGuild({ guild }: Here, by: -1 | 1): void {
  const list = listedGuilds();
  const next = nextAfter(list, list.indexOf(guild), by);
  if (next !== undefined) navigate(routePath({ at: "channel", guild: next }));
}

type Action = (here: Here, by: -1 | 1, id: Shortcut) => void;

/** Presses the button whose tip names the shortcut. A thread beside the channel has buttons of its own. */
const button: Action = (_, __, id) => {
  const find = (place: string) => document.querySelector<HTMLElement>(`${place} [data-keys="${shortcuts[id]}"]`);
  (find(".thread-panel:focus-within") ?? find("main"))?.click();
};

const picker: Action = (_, __, id) => emit("PICKER_PRESSED", id === "gifs" ? "gifs" : "stickers");

const actions: { [Id in Shortcut]?: Action } = {
  channel: (here, by) => toChannel(listedChannels(here.guild), here, by),
  unreadChannel: (here, by) => toChannel(allChannels(here), here, by, needsReading),
  guild: toGuild,
  readChannel: () => emit("SHORTCUT", "escape"),
  readGuild(here) {
    client.histories.markAllRead(
      listedChannels(here.guild)
        .filter(isUnread)
        .map(({ id }) => id),
    );
    emit("SHORTCUT", "markRead");
  },
  scroll: (_, by) => emit("SHORTCUT", by < 0 ? "pageUp" : "pageDown"),
  firstUnread: () => emit("SHORTCUT", "firstUnread"),
  emoji: button,
  gifs: picker,
  stickers: picker,
  pins: button,
  members: button,
  upload: button,
};

document.addEventListener("keydown", (event) => {
  const id = shortcutsOf(event).find((one) => actions[one]);
  if (!id || !isForPage(event)) return;
  const run = actions[id];
  const route = parseRoute(currentPath.get());
  if (route.at !== "channel" || client.phase.get() !== "in") return;
  // What lies over or beside the channel keeps its keys, but a picker closes by those that opened it.
  const isElsewhere = event.target instanceof Element && event.target.closest(".float, .panel, select");
  if (isElsewhere && run !== button && run !== picker) return;
  if (event.key.startsWith("Page") && event.target instanceof Element && event.target.closest("nav, aside")) return;
  event.preventDefault();
  run?.(route, event.key.endsWith("Up") ? -1 : 1, id);
});

keepFocus();
