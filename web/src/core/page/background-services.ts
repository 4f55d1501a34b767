import type { Message } from "../model/types";
import type { LocalNotifications } from "../notifications/local-notifications";
import { Notifier } from "../notifications/notifier";
import type { Cell } from "../reactive";
import type { MemoryStore } from "../store/memory-store";
import { snapshot } from "../store/snapshot";
import type { Ready } from "../store/wire";
import { watchActivity } from "./activity";
import { ServiceWorkerClient } from "./service-worker";
import { watchSleep } from "./sleep";

interface BackgroundDeps {
  readonly store: MemoryStore;
  readonly notifications: LocalNotifications;
  readonly upgrade: Cell<(() => void) | null>;
  onActivity(present: boolean): void;
  onWake(): void;
}

/** The service worker, the notifier, the snapshot, and idle and sleep detection. They load after the first channel. */
export class BackgroundServices {
  readonly #store: MemoryStore;
  readonly #worker: ServiceWorkerClient;
  readonly #notifier: Notifier;

  constructor({ store, notifications, upgrade, onActivity, onWake }: BackgroundDeps) {
    this.#store = store;
    this.#worker = new ServiceWorkerClient(upgrade);
    this.#notifier = new Notifier(store, notifications, (title, options) => this.#worker.notify(title, options));
    void this.#worker.start((path) => notifications.open(path));
    watchActivity(onActivity);
    watchSleep(onWake);
  }

  onMessage(message: Message): void {
    this.#notifier.onMessage(message);
  }

  snapshot(): Ready | undefined {
    return snapshot(this.#store);
  }

  /** Checks for a newer client, since the server may have been upgraded. */
  checkForUpdate(): void {
    this.#worker.checkForUpdate();
  }
}
