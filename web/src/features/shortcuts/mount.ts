import { emit } from "../../core/event-bus";
import { ChannelType, type Id } from "../../core/model/types";
import { channelPath, parseRoute, routePath } from "../../core/routes";
import { client } from "../../core/start";
import { keepFocus } from "../../ui/keep-focus";
import { currentPath, navigate } from "../../ui/router";
import { nextAfter, shortcutName } from "./keys";

interface Here {
  readonly guild: Id | null;
  readonly channel?: Id | undefined;
}

/** In the order of the list, with the threads that the person follows. */
function channelsAround({ guild }: Here) {
  const { store } = client;
  return (guild ? store.channelsOf(guild) : store.directChannels())
    .filter(({ type }) => type !== ChannelType.category)
    .flatMap((one) => [one, ...store.followedThreads(one.id)]);
}

const isUnread = ({ id }: { id: Id }) => client.store.unread({ channel: id }).unread;

function toChannel(here: Here, by: -1 | 1, predicate?: typeof isUnread): void {
  const list = channelsAround(here);
  const next = nextAfter(
    list,
    list.findIndex(({ id }) => id === here.channel),
    by,
    predicate,
  );
  if (next) navigate(channelPath(next));
}

function toGuild({ guild }: Here, by: -1 | 1): void {
  const list = [null, ...client.store.guildOrder.get()];
  const next = nextAfter(list, list.indexOf(guild), by);
  if (next !== undefined) navigate(routePath({ at: "channel", guild: next }));
}

/** Presses the button whose tip names these keys. A thread beside the channel has buttons of its own. */
function button(_: Here, keys: string): void {
  const find = (place: string) => document.querySelector<HTMLElement>(`${place} [data-keys="${keys}"]`);
  (find(".thread-panel:focus-within") ?? find("main"))?.click();
}

const picker = (_: Here, keys: string) => emit("PICKER_PRESSED", keys === "Ctrl+G" ? "gifs" : "stickers");

/** Forwards a shortcut to the open channel. */
const forward = (action: string) => () => emit("SHORTCUT", action);

/** Discord's keys, as far as browsers leave them to a page. None is on Alt with a letter: on many keyboards that writes a letter. */
const shortcuts: Readonly<Record<string, (here: Here, keys: string) => void>> = {
  "Alt+ArrowUp": (here) => toChannel(here, -1),
  "Alt+ArrowDown": (here) => toChannel(here, 1),
  "Alt+Shift+ArrowUp": (here) => toChannel(here, -1, isUnread),
  "Alt+Shift+ArrowDown": (here) => toChannel(here, 1, isUnread),
  "Ctrl+Alt+ArrowUp": (here) => toGuild(here, -1),
  "Ctrl+Alt+ArrowDown": (here) => toGuild(here, 1),
  Escape: forward("escape"),
  "Shift+Escape": (here) => {
    client.histories.markAllRead(
      channelsAround(here)
        .filter(isUnread)
        .map(({ id }) => id),
    );
    emit("SHORTCUT", "markRead");
  },
  PageUp: forward("pageUp"),
  PageDown: forward("pageDown"),
  "Shift+PageUp": forward("firstUnread"),
  "Ctrl+E": button,
  "Ctrl+G": picker,
  "Ctrl+S": picker,
  "Ctrl+P": button,
  "Ctrl+U": button,
  "Ctrl+Shift+U": button,
};

const isMac = /Mac|iP(hone|ad)/.test(navigator.userAgent);

document.addEventListener("keydown", (event) => {
  // Autofill sends this event without a key.
  if (!event.key || event.defaultPrevented || document.querySelector("dialog:modal")) return;
  const keys = shortcutName(event, isMac);
  const run = shortcuts[keys];
  const route = parseRoute(currentPath.get());
  if (!run || route.at !== "channel" || client.phase.get() !== "in") return;
  // What lies over or beside the channel keeps its keys, but a picker closes by those that opened it.
  const isElsewhere = event.target instanceof Element && event.target.closest(".float, .panel, select");
  if (isElsewhere && run !== button && run !== picker) return;
  if (keys.includes("Page") && event.target instanceof Element && event.target.closest("nav, aside")) return;
  event.preventDefault();
  run(route, keys);
});

keepFocus();
