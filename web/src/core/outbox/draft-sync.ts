import type { ApiError } from "../api/api";
import type { Id } from "../model/types";
import type { DraftText } from "../model/wire";
import { Computed } from "../reactive";
import type { browserStorage } from "../storage";
import type { Rows } from "../store/table";
import { isSameText, mergeTexts, noText, textOf, withText } from "./draft-text";
import type { LocalDrafts } from "./local-drafts";

/** A draft is sent when its writer has paused for this long. */
const pauseMs = 5000;
const retryMs = 30_000;

/** What the account had at this browser's last exchange, and the text of a request that got no answer. */
interface Exchange {
  readonly base: DraftText;
  readonly sent?: DraftText;
}

/** The exchanges of an account's drafts, by channel. */
export function readExchanges(storage: DraftSyncDeps["storage"], user: Id): Record<Id, Exchange | undefined> {
  return (storage.getJson(`flux.drafts ${user}`) ?? {}) as Record<Id, Exchange>;
}

interface DraftSyncDeps {
  readonly drafts: LocalDrafts;
  /** The account's drafts. They only say when to ask, because another tab may know better. */
  readonly shared: Rows<DraftText>;
  /** Holds the exchanges, for all tabs. */
  readonly storage: Pick<typeof browserStorage, "getJson" | "set">;
  /** Undefined while nobody is logged in or the server cannot be reached. */
  user(): Id | undefined;
  /** Stores a text in place of `previous`, and returns what the account has afterwards. */
  put(channel: Id, body: DraftText & { previous: DraftText }): Promise<DraftText>;
  withLock(task: () => Promise<void>): Promise<void>;
}

/** Keeps the texts of this browser's drafts equal to the account's. Replies, tags and files stay on their device. */
export class DraftSync {
  readonly #deps: DraftSyncDeps;
  /** The texts that were too long or too many. They stay here, and are tried again when they or the account's drafts change. */
  readonly #refused = new Map<Id, DraftText>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #running = Promise.resolve();

  constructor(deps: DraftSyncDeps) {
    this.#deps = deps;
    const { drafts, shared } = deps;
    const local = new Computed(() => drafts.channels());
    let count = local.get().length;
    local.subscribe(() => {
      // A message that was sent must leave the other devices at once.
      this.#schedule(local.get().length < count ? 0 : pauseMs);
      count = local.get().length;
    });
    new Computed(() => [...shared.values()]).subscribe(() => {
      this.#refused.clear();
      void this.sync("incoming");
    });
    new Computed(() => drafts.isOpen.get() && deps.user()).subscribe(() => this.sync());
    void this.sync();
  }

  /** Exchanges the drafts that differ. With "incoming", what is only being typed here waits for its pause. */
  sync(which: "all" | "incoming" = "all"): Promise<void> {
    this.#running = this.#running
      .then(() => this.#deps.withLock(() => this.#syncAll(which)))
      .catch(() => this.#schedule(retryMs));
    return this.#running;
  }

  #schedule(delay: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.sync(), delay);
  }

  async #syncAll(which: "all" | "incoming"): Promise<void> {
    const { drafts, shared } = this.#deps;
    const user = this.#deps.user();
    if (!user) return;
    const known = [...drafts.channels(), ...[...shared.entries()].map(([id]) => id), ...Object.keys(this.#read(user))];
    for (const channel of new Set(known)) {
      // Drafts that are not read from the disk would seem deleted.
      if (!drafts.isOpen.get() || this.#deps.user() !== user) return;
      const { base, sent } = this.#read(user)[channel] ?? { base: noText };
      const text = textOf(drafts.get(channel));
      const isNew = [base, this.#refused.get(channel) ?? base].every((tried) => !isSameText(text, tried));
      const isOutgoing = which === "all" && (sent || isNew);
      if (!isOutgoing && isSameText(shared.peek(channel) ?? noText, base)) continue;
      // A request without an answer is repeated first. Otherwise its text would pass for another device's.
      await this.#exchange(user, channel, base, sent ?? (isOutgoing ? text : base));
    }
  }

  async #exchange(user: Id, channel: Id, base: DraftText, sent: DraftText): Promise<void> {
    const { drafts } = this.#deps;
    this.#write(user, channel, { base, sent });
    const answer = await this.#deps.put(channel, { ...sent, previous: base }).catch((error: ApiError) => {
      if (error.status !== 400 && error.status !== 413) throw error;
    });
    // A logout has emptied the browser meanwhile.
    if (!drafts.isOpen.get()) return;
    if (!answer) {
      this.#refused.set(channel, sent);
      return this.#write(user, channel, { base });
    }
    const stored = { content: answer.content, title: answer.title };
    const draft = drafts.get(channel);
    const text = isSameText(stored, sent) ? textOf(draft) : mergeTexts(base, textOf(draft), stored);
    if (!isSameText(text, textOf(draft))) {
      drafts.set(channel, withText(draft, text));
      drafts.flush();
    }
    this.#write(user, channel, { base: stored });
    if (!isSameText(text, stored)) this.#schedule(isSameText(text, noText) ? 0 : pauseMs);
  }

  #read(user: Id): Record<Id, Exchange | undefined> {
    return readExchanges(this.#deps.storage, user);
  }

  #write(user: Id, channel: Id, exchange: Exchange): void {
    const isEmpty = !exchange.sent && isSameText(exchange.base, noText);
    const all = { ...this.#read(user), [channel]: isEmpty ? undefined : exchange };
    this.#deps.storage.set(`flux.drafts ${user}`, JSON.stringify(all));
  }
}
