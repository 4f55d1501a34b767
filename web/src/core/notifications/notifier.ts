import { noticeWords } from "words/notice";
import { serverNow } from "../clock";
import { words } from "../i18n/strings";
import type { Id, Message } from "../model/types";
import { textOf } from "../model/types";
import type { Memory } from "../store/memory-store";
import type { LocalNotices } from "./local-notifications";
import { isWanted, stillNews } from "./should-notify";
import { chime } from "./sound";

/** In this time somebody who reads the channel, wherever that is, has told so; and many messages make one sound. */
const gathering = 1500;

/** Says that messages have come, by a sound and by notifications. Of several tabs one speaks for all. */
export class Speaker {
  readonly #store: Memory;
  readonly #notices: LocalNotices;
  /** Shows a notification by the service worker, which outlives the page; false where there is none. */
  readonly #notify: (title: string, options: NotificationOptions) => boolean;
  #gathered: Message[] = [];
  #speaks = false;

  constructor(store: Memory, notices: LocalNotices, notify: (title: string, options: NotificationOptions) => boolean) {
    this.#store = store;
    this.#notices = notices;
    this.#notify = notify;
    const { locks } = navigator as { locks?: LockManager };
    // The lock is held as long as the page is there; then another tab gets it.
    void locks?.request("flux speaker", () => {
      this.#speaks = true;
      return new Promise(() => {});
    });
  }

  /** A message has come. */
  hear(message: Message): void {
    if (!isWanted(this.#store, message)) return;
    this.#gathered.push(message);
    if (this.#gathered.length > 1) return;
    const hasTurn = "locks" in navigator ? () => this.#speaks : claim();
    setTimeout(() => this.#speak(hasTurn()), gathering);
  }

  #speak(hasTurn: boolean): void {
    const news = stillNews(this.#store, this.#gathered, serverNow());
    this.#gathered = [];
    if (!hasTurn || news.length === 0) return;
    const { desktop, sound } = this.#notices.choice.get();
    if (sound) chime();
    if (!desktop || this.#notices.permission.get() !== "granted") return;
    const byChannel = new Map<Id, Message[]>();
    for (const message of news) {
      byChannel.set(message.channel_id, [...(byChannel.get(message.channel_id) ?? []), message]);
    }
    for (const messages of byChannel.values()) this.#show(messages);
  }

  #show(messages: readonly Message[]): void {
    const last = messages.at(-1) as Message;
    const channel = this.#store.channels.peek(last.channel_id);
    const guild = channel?.guild_id;
    const author = last.webhook_id ? last.author : this.#store.faceOf(last.author, guild);
    const name = last.webhook_id ? author.username : this.#store.nameOf(author.id, guild);
    const address = `/channels/${guild ?? "@me"}/${last.channel_id}/${messages[0]?.id}`;
    const folder = author.avatar_guild ? `/guilds/${guild}/users/${author.id}/avatars` : `/avatars/${author.id}`;
    const options: NotificationOptions = {
      body:
        messages.length > 1
          ? words(noticeWords).more(messages.length)
          : this.#notices.describe(textOf(last), guild) || words(noticeWords).file,
      // A later one of the same channel takes the place of this one.
      tag: last.channel_id,
      data: address,
      silent: true,
      ...(author.avatar && { icon: `${folder}/${author.avatar}.png` }),
    };
    const title = guild ? `${name} · #${channel.name}` : name;
    if (this.#notify(title, options)) return;
    const shown = new Notification(title, options);
    shown.onclick = () => this.#notices.open(address);
  }
}

/** Chooses one tab where there are no locks, as on plain HTTP: each writes its mark, and the answer tells later whether that one stayed. */
function claim(): () => boolean {
  const key = "flux.speaker";
  const mark = String(Math.random());
  try {
    localStorage.setItem(key, mark);
    return () => localStorage.getItem(key) === mark;
  } catch {
    return () => true;
  }
}
