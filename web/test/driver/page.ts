// What Tests/System/python/driver does in a tab, in place of the views.
import { fill } from "../../src/core/fill";
import "../bare";
import { otherServers, reloadOtherServers } from "../../src/core/account/remotes";
import { subscribe } from "../../src/core/event-bus";
import type { Payload } from "../../src/core/gateway/payloads";
import type { Id } from "../../src/core/model/types";
import { Computed } from "../../src/core/reactive";
import { client } from "../../src/core/start";
import { beginChange, running } from "./changes";
import { comeBack, goAway } from "./socket";
import { view } from "./view";

const { store, histories, watch } = client;
/** The channel in the address bar. */
let wanted: Id | null = null;
let shown: { channel: Id; stop(): void } | undefined;
/** How often the server has replaced the session or one of its guilds, which also corrects whatever was wrong. */
let replaced = -1;

/** A view ends when its channel leaves the store. */
function render(): void {
  const channel = store.channels.peek(wanted ?? "");
  if (shown?.channel === channel?.id) return;
  if (shown) histories.leave(shown.channel);
  shown?.stop();
  shown = channel && { channel: channel.id, stop: watch.add(channel.id, true) };
  if (channel) void histories.open(channel.id);
}

const sleep = (ms: number) => new Promise((done) => setTimeout(done, ms));

function isSettled(): boolean {
  if (!client.isSynced.get() || client.connection.get().state !== "open") return false;
  if ([...store.guilds.values()].some(({ unavailable }) => unavailable)) return false;
  if (!otherServers()?.data || running.size > 0) return false;
  return !shown || histories.get(shown.channel)?.loading === null;
}

/** Reconnects now, instead of after a backoff. An open connection is left alone, because a wake-up gives it only 4 s to answer. */
function wake(): void {
  if (client.connection.get().state !== "open") client.wake();
}

/** Returns whether the tab is connected and loaded within ten seconds. */
async function settle(): Promise<boolean> {
  for (let tries = 0; tries < 500 && !isSettled(); tries += 1) {
    if (tries % 25 === 0) wake();
    await sleep(20);
  }
  return isSettled();
}

client.notifications.setPreferences({ sound: false });
subscribe({
  READY() {
    replaced += 1;
    reloadOtherServers();
  },
  USER_REMOTES_UPDATE: () => reloadOtherServers(),
  GUILD_DELETE({ unavailable }: { unavailable?: boolean }) {
    if (unavailable) replaced += 1;
  },
});
new Computed(() => store.channels.size).subscribe(() => queueMicrotask(render));
new Computed(otherServers).subscribe(() => {});

const page = {
  settle,
  wake,
  goAway,
  comeBack,
  beginChange,
  hasSession: () => client.connection.get().state === "open",

  /** Returns whether the person can see the channel. */
  show(channel: Id | null): boolean {
    wanted = channel;
    render();
    return shown !== undefined;
  },

  /** Scrolls to the end of the open channel. */
  read(): boolean {
    const last = shown && histories.get(shown.channel)?.messages.at(-1);
    if (last) histories.markRead(last.channel_id, last.id);
    return Boolean(last);
  },

  markAsRead(channel: Id): boolean {
    histories.markAllRead([channel]);
    return store.channels.peek(channel) !== undefined;
  },

  send(payload: Payload): boolean {
    client.send(payload);
    return client.connection.get().state === "open";
  },

  /** Joins a voice channel or a call, and returns whether the server has agreed within a second. */
  async join(guild_id: Id | null, channel_id: Id): Promise<boolean> {
    const isIn = () => store.voiceStates.peek(`${guild_id ?? ""} ${store.me.get()?.id}`)?.channel_id === channel_id;
    if (!store.channels.peek(channel_id) || !page.send({ op: 4, d: { guild_id, channel_id } })) return false;
    for (let tries = 0; tries < 50 && !isIn(); tries += 1) await sleep(20);
    return isIn();
  },

  /** What a new tab has to open to hold the same. READY has only the archived threads that are followed and unread. */
  place: () => ({
    channel: wanted,
    archived: [...store.channels.values()].filter((one) => one.thread_metadata?.archived).map(({ id }) => id),
  }),

  async visit({ channel, archived }: { channel: Id | null; archived: Id[] }): Promise<void> {
    await settle();
    await Promise.allSettled(archived.map((id) => fill.thread(() => client.api.get(`/channels/${id}`))));
    page.show(channel);
    await settle();
  },

  view: (): string => JSON.stringify({ isSettled: isSettled(), ...view(shown?.channel) }),

  takeReplaced(): number {
    const count = Math.max(0, replaced);
    replaced -= count;
    return count;
  },
};

Object.assign(globalThis, { page });
