import type { Id } from "../model/types";
import { Cell } from "../reactive";
import type { NoticeChoice, Notices } from "./notifications";

const choiceKey = "flux.notices";

/**
 * The person's notification choices, and the number in the title. Notifications themselves come from `Speaker`, which loads after the page.
 */
export class LocalNotices implements Notices {
  readonly choice = new Cell<NoticeChoice>({ desktop: true, sound: true });
  readonly permission = new Cell(permitted());
  describe: (text: string, guild: Id | undefined) => string = (text) => text;
  #title = "Flux";
  #count = 0;
  #go: (address: string) => void = () => {};

  start(): void {
    try {
      this.choice.update((usual) => ({ ...usual, ...JSON.parse(localStorage.getItem(choiceKey) ?? "{}") }));
    } catch {
      // Not readable: as if nothing had been chosen.
    }
  }

  choose(change: Partial<NoticeChoice>): void {
    this.choice.update((choice) => ({ ...choice, ...change }));
    try {
      localStorage.setItem(choiceKey, JSON.stringify(this.choice.get()));
    } catch {
      // It lasts as long as the page.
    }
  }

  async ask(): Promise<void> {
    if (this.permission.get() === "default") this.permission.set(await Notification.requestPermission());
  }

  setTitle(title: string): void {
    this.#title = title;
    document.title = this.#count > 0 ? `(${this.#count}) ${title}` : title;
  }

  openWith(go: (address: string) => void): void {
    this.#go = go;
  }

  describeWith(describe: LocalNotices["describe"]): void {
    this.describe = describe;
  }

  /** Somebody pressed a notification. */
  open(address: string): void {
    focus();
    this.#go(address);
  }

  /** How many messages call the person: stands in the title, and on the icon of an installed page. */
  count(mentions: number): void {
    if (mentions === this.#count) return;
    this.#count = mentions;
    this.setTitle(this.#title);
    const page = navigator as { setAppBadge?: (count: number) => Promise<void> };
    page.setAppBadge?.(mentions).catch(() => {});
  }
}

function permitted(): "granted" | "denied" | "default" | "missing" {
  return "Notification" in globalThis && globalThis.isSecureContext ? Notification.permission : "missing";
}
