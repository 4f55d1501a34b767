import { subscribe } from "../../core/event-bus";
import { defaultLayout, ForumLayout } from "../../core/model/forum";
import type { Channel, Id } from "../../core/model/types";
import { parseStringRecord, persisted } from "../../core/persisted";
import { Cell } from "../../core/reactive";
import { client } from "../../core/start";
import { readOnlyReason } from "../composer/restrictions";
import { type Filter, neighbour, restoredFilter, storedFilter } from "./filter";
import { FirstMessages } from "./first-messages";
import { PostList } from "./post-list";

/** What the reader has chosen in place of a forum's defaults, under keys such as "ID sort" and "ID layout". */
const choices = persisted<Readonly<Record<string, string>>>("forums", {}, parseStringRecord);

const choose = (key: string, value: number | string) => choices.update((all) => ({ ...all, [key]: String(value) }));

export const isGallery = (forum: Channel): boolean =>
  Number(choices.get()[`${forum.id} layout`] ?? defaultLayout(forum)) === ForumLayout.gallery;

export const setGallery = (forum: Id, isOn: boolean): void =>
  choose(`${forum} layout`, isOn ? ForumLayout.gallery : ForumLayout.list);

/** The state of an open forum. It outlives the page while the reader is in one of its posts. */
export class Visit {
  static #kept: Visit | undefined;

  static {
    subscribe({
      // The store loses the forum's archived posts, and does not get them back with the forum.
      CHANNEL_DELETE({ id }) {
        if (Visit.#kept?.forum === id) Visit.#kept = undefined;
      },
    });
  }

  readonly forum: Id;
  /** Posts after this id are marked as new. */
  readonly readUpTo: Id | null;
  readonly firstMessages: FirstMessages;
  readonly list: Cell<PostList>;
  readonly isWriting = new Cell(false);
  /** The post that was opened from the list. Its link gets the focus back. */
  #opened: Id | undefined;
  #session = "";
  /** The list when a post was last opened from it. */
  #before: { post: Id; order: readonly Id[] } | undefined;

  /** Continues the visit that was kept, unless the store has been replaced since. */
  static of(forum: Channel): Visit {
    const kept = Visit.#kept;
    return kept?.forum === forum.id && kept.#session === client.store.session.get() ? kept : new Visit(forum);
  }

  /** The visit of a forum that is on screen, or that the reader has left for one of its posts. */
  static at(forum: Id | null | undefined): Visit | undefined {
    return Visit.#kept?.forum === forum ? Visit.#kept : undefined;
  }

  private constructor(forum: Channel) {
    const { id } = forum;
    this.forum = id;
    this.readUpTo = client.store.readUpTo(id);
    this.firstMessages = new FirstMessages(id);
    const filter = restoredFilter(forum, (part) => choices.get()[`${id} ${part}`]);
    this.list = new Cell(new PostList(id, filter, this.firstMessages));
  }

  setFilter(change: Partial<Filter>): void {
    const { filter } = this.list.get();
    const next = { ...filter, ...change };
    if (JSON.stringify(next) === JSON.stringify(filter)) return;
    // What the reader has not changed goes on following the forum's defaults.
    const former: Record<string, string> = storedFilter(filter);
    for (const [part, value] of Object.entries(storedFilter(next))) {
      if (value !== former[part]) choose(`${this.forum} ${part}`, value);
    }
    this.#before = undefined;
    this.list.set(new PostList(this.forum, next, this.firstMessages));
  }

  /** Opens the form for a new post. The words that were searched for become its title, unless the draft has one. */
  write(): void {
    const title = this.list.get().filter.text;
    const draft = client.drafts.get(this.forum);
    if (readOnlyReason(this.forum)) return;
    if (title && !draft.post?.title)
      client.drafts.set(this.forum, { ...draft, post: { tags: [], ...draft.post, title } });
    this.isWriting.set(true);
  }

  /** Call it when the reader goes from the list to a post. */
  open(post: Id): void {
    this.#opened = post;
    this.#before = { post, order: this.list.get().posts.get() };
  }

  readonly takeOpened = (): Id | undefined => {
    const post = this.#opened;
    this.#opened = undefined;
    return post;
  };

  neighbour(from: Id | undefined, by: -1 | 1): Id | undefined {
    const before = this.#before && this.#before.post === from ? this.#before.order : [];
    return neighbour(before, this.list.get().posts.get(), from, by);
  }

  enter(): void {
    this.#session = client.store.session.get();
    Visit.#kept = this;
  }

  /** The page closes, for the channel `next` if any. */
  leave(next: Id | undefined): void {
    this.#session = client.store.session.get();
    Visit.#kept = client.store.channels.peek(next ?? "")?.parent_id === this.forum ? this : undefined;
  }
}
