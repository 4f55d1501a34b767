import type { Api } from "../api/api";
import { subscribe } from "../event-bus";
import type { Id, Message } from "../model/types";
import type { Ready } from "../model/wire";
import type { LocalNotifications } from "../notifications/local-notifications";
import { Notifier } from "../notifications/notifier";
import { DraftSync } from "../outbox/draft-sync";
import type { LocalDrafts } from "../outbox/local-drafts";
import type { Cell } from "../reactive";
import { browserStorage } from "../storage";
import type { ShownStore } from "../store/shown-store";
import { snapshot } from "../store/snapshot";
import { fetchUnreadThreads } from "../store/unread-threads";
import { watchActivity } from "./activity";
import { isDeleted } from "./deleted-mentions";
import { ServiceWorkerClient } from "./service-worker";
import { watchSleep } from "./sleep";

interface BackgroundDeps {
  readonly api: Api;
  readonly store: ShownStore;
  readonly notifications: LocalNotifications;
  readonly upgrade: Cell<(() => void) | null>;
  readonly drafts: LocalDrafts;
  isOnline(): boolean;
  withLock(name: string, task: () => Promise<void>): Promise<void>;
  onActivity(present: boolean): void;
  onWake(): void;
}

/** The service worker, the notifier, the snapshot, the exchange of drafts, and idle and sleep detection. They load after the first channel. */
export class BackgroundServices {
  readonly #api: Api;
  readonly #store: ShownStore;
  readonly #worker: ServiceWorkerClient;
  readonly #notifier: Notifier;
  readonly #started: Promise<void>;

  constructor({ api, store, notifications, upgrade, drafts, isOnline, withLock, onActivity, onWake }: BackgroundDeps) {
    this.#api = api;
    this.#store = store;
    this.#worker = new ServiceWorkerClient(upgrade);
    this.#notifier = new Notifier(store, notifications, this.#worker);
    this.#started = this.#worker.start((path) => notifications.open(path));
    subscribe({
      KEYWORD_HIT: (message) => this.#notifier.onKeywordHit(message),
      KEYWORD_HITS_ENDED: ({ channel_id, ids }) => this.#notifier.withdraw(channel_id, ids),
    });
    watchActivity(onActivity);
    watchSleep(onWake);
    fetchUnreadThreads(api, store.server);
    const sync = new DraftSync({
      drafts,
      shared: store.sharedDrafts,
      storage: browserStorage,
      user: () => (isOnline() ? store.me.get()?.id : undefined),
      put: (channel, body) => api.put(`/users/@me/drafts/${channel}`, body),
      withLock: (task) => withLock("drafts", task),
    });
    // The person may be turning to another device.
    document.addEventListener("visibilitychange", () => document.hidden && sync.sync());
  }

  onMessage(message: Message): void {
    this.#notifier.onMessage(message);
  }

  onDeleted(channel: Id, messages: readonly Id[]): void {
    this.#notifier.withdraw(channel, messages);
  }

  /** A mention was deleted, and the server does not say which. */
  onMentionRemoved(channel: Id): void {
    if (this.#store.readStates.peek(channel)?.mention_count) {
      for (const id of this.#notifier.quoted(channel)) {
        void isDeleted(this.#api, channel, id).then((isGone) => isGone && this.#notifier.withdraw(channel, [id]));
      }
      return;
    }
    this.#notifier.withdraw(channel);
  }

  snapshot(): Ready | undefined {
    return snapshot(this.#store.server);
  }

  /** Checks for a newer client, unless this page has the files that the server's page names. */
  checkForUpdate(files: readonly string[]): void {
    if (files.every((file) => document.head.innerHTML.includes(file))) return;
    void this.#started.then(() => this.#worker.checkForUpdate());
  }
}
