import { noticeStrings } from "strings/notice";
import { serverNow } from "../clock";
import { getStrings } from "../i18n/strings";
import { summaryOf } from "../model/summary";
import type { Id, Message } from "../model/types";
import type { MemoryStore } from "../store/memory-store";
import type { LocalNotifications } from "./local-notifications";
import { recentUnread, shouldNotify } from "./should-notify";
import { playChime } from "./sound";

/** The delay lets a read ack from another device arrive, and makes one sound for many messages. */
const batchDelayMs = 1500;

/** Plays the sound and shows notifications for new messages. One tab, the leader, does it for all. */
export class Notifier {
  readonly #store: MemoryStore;
  readonly #notifications: LocalNotifications;
  /** Shows a notification by the service worker, which outlives the page; false where there is none. */
  readonly #notify: (title: string, options: NotificationOptions) => boolean;
  #batch: Message[] = [];
  #isLeader = false;

  constructor(
    store: MemoryStore,
    notifications: LocalNotifications,
    notify: (title: string, options: NotificationOptions) => boolean,
  ) {
    this.#store = store;
    this.#notifications = notifications;
    this.#notify = notify;
    const { locks } = navigator as { locks?: LockManager };
    // The lock is held as long as the page is there; then another tab gets it.
    void locks?.request("flux speaker", () => {
      this.#isLeader = true;
      return new Promise(() => {});
    });
  }

  onMessage(message: Message): void {
    if (!shouldNotify(this.#store, message)) return;
    this.#batch.push(message);
    if (this.#batch.length > 1) return;
    const isLeader = "locks" in navigator ? () => this.#isLeader : electLeader();
    setTimeout(() => this.#flush(isLeader()), batchDelayMs);
  }

  #flush(isLeader: boolean): void {
    const unread = recentUnread(this.#store, this.#batch, serverNow());
    this.#batch = [];
    if (!isLeader || unread.length === 0) return;
    const { desktop, sound } = this.#notifications.preferences.get();
    if (sound) playChime();
    if (!desktop || this.#notifications.permission.get() !== "granted") return;
    const byChannel = new Map<Id, Message[]>();
    for (const message of unread) {
      byChannel.set(message.channel_id, [...(byChannel.get(message.channel_id) ?? []), message]);
    }
    for (const messages of byChannel.values()) this.#show(messages);
  }

  #show(messages: readonly Message[]): void {
    const last = messages.at(-1) as Message;
    const channel = this.#store.channels.peek(last.channel_id);
    const guild = channel?.guild_id;
    const author = last.webhook_id ? last.author : this.#store.displayUser(last.author, guild);
    const name = last.webhook_id ? author.username : this.#store.nameOf(author.id, guild);
    const path = `/channels/${guild ?? "@me"}/${last.channel_id}/${messages[0]?.id}`;
    const folder = author.avatar_guild ? `/guilds/${guild}/users/${author.id}/avatars` : `/avatars/${author.id}`;
    const options: NotificationOptions = {
      body:
        messages.length > 1
          ? getStrings(noticeStrings).more(messages.length)
          : this.#notifications.describe(summaryOf(last), guild) || getStrings(noticeStrings).file,
      // A later one of the same channel takes the place of this one.
      tag: last.channel_id,
      data: path,
      silent: true,
      ...(author.avatar && { icon: `${folder}/${author.avatar}.png` }),
    };
    const title = guild ? `${name} · #${channel.name}` : name;
    if (this.#notify(title, options)) return;
    const shown = new Notification(title, options);
    shown.onclick = () => this.#notifications.open(path);
  }
}

/** Without Web Locks, each tab writes a random mark. The returned function says whether this tab's mark stayed. */
function electLeader(): () => boolean {
  const key = "flux.speaker";
  const mark = String(Math.random());
  try {
    localStorage.setItem(key, mark);
    return () => localStorage.getItem(key) === mark;
  } catch {
    return () => true;
  }
}
