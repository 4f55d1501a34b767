import type { Id } from "../model/types";
import { Cell } from "../reactive";
import { Table } from "../store/table";
import { type DraftStorage, noopDraftStorage } from "./draft-storage";
import type { Draft } from "./outbox";

const empty: Draft = { content: "", files: [] };
const saveDelayMs = 500;

/** The unsent drafts of channels: text, reply and files. They survive a channel switch, a reload and a closed tab. */
export class LocalDrafts {
  /** Whether the stored drafts of a login have been read. */
  readonly isOpen = new Cell(false);
  readonly #drafts = new Table<Draft>();
  readonly #dirty = new Set<Id>();
  /** The channels whose draft was changed on this page: that counts more than what the disk brings. */
  readonly #changed = new Set<Id>();
  /** The latest read of what another tab has stored, unless the draft was changed here since. */
  readonly #reads = new Map<Id, object>();
  #storage: DraftStorage = noopDraftStorage;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #broadcast: (channel: Id) => void;

  /** @param broadcast tells the other tabs that a channel's draft was stored. */
  constructor(broadcast: (channel: Id) => void = () => {}) {
    this.#broadcast = broadcast;
  }

  /** Empty where nothing was written. All are known as soon as the phase is "in". */
  get(channel: Id): Draft {
    return this.#drafts.get(channel) ?? empty;
  }

  /** Whether something was written there: for a mark in the list of channels. */
  has(channel: Id): boolean {
    return this.#drafts.get(channel) !== undefined;
  }

  /** The channels that have a draft. */
  channels(): Id[] {
    return [...this.#drafts.entries()].map(([channel]) => channel);
  }

  get size(): number {
    return this.#drafts.size;
  }

  /** To be called with each change; what comes within half a second is stored together. An empty draft is forgotten. */
  set(channel: Id, draft: Draft): void {
    const isEmpty =
      draft.content === "" && draft.files.length === 0 && !draft.reply && !draft.answer && !draft.post?.title;
    if (isEmpty) this.#drafts.delete(channel);
    else this.#drafts.put(channel, draft);
    this.#dirty.add(channel);
    this.#changed.add(channel);
    this.#reads.delete(channel);
    // A sent message must not reappear in the field after a reload.
    if (isEmpty) this.flush();
    else this.#timer ??= setTimeout(() => this.flush(), saveDelayMs);
  }

  /** Writes down what is not written yet: the page may be gone in a moment. */
  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const channel of this.#dirty) {
      // A full disk costs the draft its next visit, not this one.
      this.#storage
        .put(channel, this.#drafts.peek(channel))
        .then(() => this.#broadcast(channel))
        .catch(() => {});
    }
    this.#dirty.clear();
  }

  /** Reloads a draft that another tab has saved or sent. Unsaved typing in this tab wins. */
  async onBroadcast(channel: Id): Promise<void> {
    const token = {};
    this.#reads.set(channel, token);
    const draft = await this.#storage.get(channel).catch(() => this.#drafts.peek(channel));
    if (this.#reads.get(channel) !== token || this.#dirty.has(channel)) return;
    if (draft) this.#drafts.put(channel, draft);
    else this.#drafts.delete(channel);
  }

  /** Goes on with the drafts of somebody who has logged in. */
  async open(storage: DraftStorage): Promise<void> {
    this.#storage = storage;
    // Somebody may have been faster than the disk.
    for (const channel of this.#changed) this.#dirty.add(channel);
    const drafts = await storage.all();
    if (storage !== this.#storage) return;
    for (const [channel, draft] of drafts) if (!this.#changed.has(channel)) this.#drafts.put(channel, draft);
    this.flush();
    this.isOpen.set(true);
  }

  /** The login is over. */
  close(): void {
    this.isOpen.set(false);
    this.flush();
    this.#storage = noopDraftStorage;
    this.#drafts.clear();
    this.#changed.clear();
    this.#reads.clear();
  }
}
