import type { Id } from "../model/types";
import { Table } from "../store/table";
import { type DraftKeep, forgetfulDraftKeep } from "./draft-storage";
import type { Drafts } from "./drafts";
import type { Draft } from "./outbox";

const empty: Draft = { content: "", files: [] };
const pause = 500;

export class LocalDrafts implements Drafts {
  readonly #drafts = new Table<Draft>();
  readonly #unwritten = new Set<Id>();
  /** The channels whose draft was changed on this page: that counts more than what the disk brings. */
  readonly #changed = new Set<Id>();
  /** The latest read of what another tab has stored, unless the draft was changed here since. */
  readonly #reads = new Map<Id, object>();
  #keep: DraftKeep = forgetfulDraftKeep;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #tell: (channel: Id) => void;

  /** @param tell tells the other tabs that a channel's draft was stored. */
  constructor(tell: (channel: Id) => void = () => {}) {
    this.#tell = tell;
  }

  get(channel: Id): Draft {
    return this.#drafts.get(channel) ?? empty;
  }

  has(channel: Id): boolean {
    return this.#drafts.get(channel) !== undefined;
  }

  set(channel: Id, draft: Draft): void {
    const isEmpty = draft.content === "" && draft.files.length === 0 && !draft.reply;
    if (isEmpty) this.#drafts.delete(channel);
    else this.#drafts.put(channel, draft);
    this.#unwritten.add(channel);
    this.#changed.add(channel);
    this.#reads.delete(channel);
    // A sent message must not reappear in the field after a reload.
    if (isEmpty) this.flush();
    else this.#timer ??= setTimeout(() => this.flush(), pause);
  }

  /** Writes down what is not written yet: the page may be gone in a moment. */
  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    for (const channel of this.#unwritten) {
      // A full disk costs the draft its next visit, not this one.
      this.#keep
        .put(channel, this.#drafts.peek(channel))
        .then(() => this.#tell(channel))
        .catch(() => {});
    }
    this.#unwritten.clear();
  }

  /** Another tab has stored a draft, or sent it. What is being typed here counts more. */
  async heard(channel: Id): Promise<void> {
    const turn = {};
    this.#reads.set(channel, turn);
    const draft = await this.#keep.get(channel).catch(() => this.#drafts.peek(channel));
    if (this.#reads.get(channel) !== turn || this.#unwritten.has(channel)) return;
    if (draft) this.#drafts.put(channel, draft);
    else this.#drafts.delete(channel);
  }

  /** Goes on with the drafts of somebody who has logged in. */
  async open(keep: DraftKeep): Promise<void> {
    this.#keep = keep;
    // Somebody may have been faster than the disk.
    for (const channel of this.#changed) this.#unwritten.add(channel);
    const drafts = await keep.all();
    for (const [channel, draft] of drafts) if (!this.#changed.has(channel)) this.#drafts.put(channel, draft);
    this.flush();
  }

  /** They have logged out; their drafts wait for them. */
  close(): void {
    this.flush();
    this.#keep = forgetfulDraftKeep;
    this.#drafts.clear();
    this.#changed.clear();
    this.#reads.clear();
  }
}
