import type { Message } from "../model/types";
import type { LocalNotices } from "../notifications/local-notifications";
import { Speaker } from "../notifications/notifier";
import type { Cell } from "../reactive";
import type { Memory } from "../store/memory-store";
import { watchAttendance } from "./activity";
import { Worker } from "./service-worker";
import { watchSleep } from "./sleep";

interface Page {
  readonly store: Memory;
  readonly notices: LocalNotices;
  readonly upgrade: Cell<(() => void) | null>;
  /** Whether somebody sits at the page. */
  attended(present: boolean): void;
  /** The machine has slept. */
  woken(): void;
}

/** The helpers that work beside the page. They load later, as reading the first channel does not need them. */
export class Companions {
  readonly #worker: Worker;
  readonly #speaker: Speaker;

  constructor({ store, notices, upgrade, attended, woken }: Page) {
    this.#worker = new Worker(upgrade);
    this.#speaker = new Speaker(store, notices, (title, options) => this.#worker.notify(title, options));
    void this.#worker.start((address) => notices.open(address));
    watchAttendance(attended);
    watchSleep(woken);
  }

  /** A message has come. */
  hear(message: Message): void {
    this.#speaker.hear(message);
  }

  /** The server may have been upgraded: looks whether there is a newer page. */
  look(): void {
    this.#worker.look();
  }
}
