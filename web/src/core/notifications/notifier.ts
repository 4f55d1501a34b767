import { noticeStrings } from "strings/notice";
import { serverNow } from "../clock";
import { getStrings } from "../i18n/strings";
import type { Id, Message } from "../model/types";
import { browserStorage } from "../storage";
import { shownMessage } from "../store/shown-message";
import type { Store } from "../store/store";
import { isMobile, isPushOn } from "./device";
import type { LocalNotifications } from "./local-notifications";
import { messageBody } from "./message-body";
import { recentUnread, shouldNotify } from "./should-notify";
import { playChime } from "./sound";
import { messageActions, notificationTitle, statusIcon } from "./wording";

/** The delay lets a read ack from another device arrive, and makes one sound for many messages. */
const batchDelayMs = 1500;

/** The service worker's notifications, which outlive the page. */
interface Worker {
  /** False where there is no service worker. */
  notify(title: string, options: NotificationOptions): boolean;
  close(tag: string): Promise<void>;
}

/** Plays the sound and shows notifications for new messages. One tab, the leader, does it for all. */
export class Notifier {
  readonly #store: Store;
  readonly #notifications: LocalNotifications;
  readonly #worker: Worker;
  /** The last message in each channel's notification, and the notification if the page itself shows it. */
  readonly #shown = new Map<Id, { message: Id; notification?: Notification }>();
  #batch: Message[] = [];
  #isLeader = false;

  constructor(store: Store, notifications: LocalNotifications, worker: Worker) {
    this.#store = store;
    this.#notifications = notifications;
    this.#worker = worker;
    const { locks } = navigator as { locks?: LockManager };
    // The lock is held as long as the page is there; then another tab gets it.
    void locks?.request("flux speaker", () => {
      this.#isLeader = true;
      return new Promise(() => {});
    });
  }

  onMessage(message: Message): void {
    if (shouldNotify(this.#store, message)) this.#add(message);
  }

  /** What notifies without its keyword has done so already, and an edit notifies nobody. */
  onKeywordHit(message: Message): void {
    if (message.edited_timestamp || shouldNotify(this.#store, message)) return;
    if (shouldNotify(this.#store, message, true)) this.#add(message);
  }

  #add(message: Message): void {
    this.#batch.push(message);
    if (this.#batch.length > 1) return;
    const isLeader = "locks" in navigator ? () => this.#isLeader : electLeader();
    setTimeout(() => this.#flush(isLeader()), batchDelayMs);
  }

  /** The channel's messages whose text a notification may show, now or in a moment. */
  quoted(channel: Id): Id[] {
    const waiting = this.#batch.findLast(({ channel_id }) => channel_id === channel);
    return [this.#shown.get(channel)?.message, waiting?.id].flatMap((id) => id ?? []);
  }

  /** Takes back what waits or shows of deleted messages; without ids, of the whole channel. */
  withdraw(channel: Id, deleted?: readonly Id[]): void {
    this.#batch = this.#batch.filter(({ id, channel_id }) => !(deleted?.includes(id) ?? channel_id === channel));
    const shown = this.#shown.get(channel);
    if (deleted && !(shown && deleted.includes(shown.message))) return;
    this.#shown.delete(channel);
    shown?.notification?.close();
    this.#worker.close(channel).catch(() => {});
  }

  #flush(isLeader: boolean): void {
    const unread = recentUnread(this.#store, this.#batch, serverNow());
    this.#batch = [];
    if (!isLeader || unread.length === 0) return;
    const { desktop, sound } = this.#notifications.preferences.get();
    const mayShow = desktop && this.#notifications.permission.get() === "granted";
    // A phone may stop a hidden page at any moment, so the push notifies there. Without push, the system's sound and vibration do.
    const isPutAway = document.hidden && isMobile();
    if (isPutAway && isPushOn.get()) return;
    if (sound && !(isPutAway && mayShow)) playChime();
    if (!mayShow) return;
    const byChannel = new Map<Id, Message[]>();
    for (const message of unread) {
      byChannel.set(message.channel_id, [...(byChannel.get(message.channel_id) ?? []), message]);
    }
    for (const messages of byChannel.values()) this.#show(messages, !(isPutAway && sound));
  }

  #show(messages: readonly Message[], silent: boolean): void {
    const last = messages.at(-1) as Message;
    const channel = this.#store.channels.peek(last.channel_id);
    const guild = channel?.guild_id;
    const author = last.webhook_id ? last.author : this.#store.displayUser(last.author, guild);
    const name = last.webhook_id ? author.username : this.#store.nameOf(author.id, guild);
    const path = `/channels/${guild ?? "@me"}/${last.channel_id}/${last.id}`;
    const folder = author.avatar_guild ? `/guilds/${guild}/users/${author.id}/avatars` : `/avatars/${author.id}`;
    const options = {
      body:
        messages.length > 1
          ? getStrings(noticeStrings).more(messages.length)
          : this.#store.isAgeGated(channel)
            ? getStrings(noticeStrings).ageRestricted
            : messageBody(shownMessage(this.#store, last), (text) => this.#notifications.describe(text, guild)),
      // A later one of the same channel takes the place of this one.
      tag: last.channel_id,
      data: path,
      badge: statusIcon,
      silent,
      renotify: !silent,
      ...(author.avatar && { icon: `${folder}/${author.avatar}.png` }),
    };
    const place = guild ? [`#${this.#store.titleOf(channel)}`, this.#store.guilds.peek(guild)?.name] : [channel?.name];
    const count = Math.max(messages.length, this.#store.readStates.peek(last.channel_id)?.mention_count ?? 0);
    const title = notificationTitle([name, ...place], count);
    const withButtons = { ...options, actions: messageActions() };
    this.#shown.set(last.channel_id, { message: last.id });
    if (this.#worker.notify(title, withButtons)) return;
    const notification = new Notification(title, options);
    notification.onclick = () => this.#notifications.open(path);
    this.#shown.set(last.channel_id, { message: last.id, notification });
  }
}

/** Without Web Locks, each tab writes a random mark. The returned function says whether this tab's mark stayed. */
function electLeader(): () => boolean {
  const key = "flux.speaker";
  const mark = String(Math.random());
  const isShared = browserStorage.set(key, mark);
  return () => !isShared || browserStorage.get(key) === mark;
}
