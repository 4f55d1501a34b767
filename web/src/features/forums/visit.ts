import { subscribe } from "../../core/event-bus";
import { defaultLayout, ForumLayout, SortOrder } from "../../core/model/forum";
import type { Channel, Id } from "../../core/model/types";
import { parseStringRecord, persisted } from "../../core/persisted";
import { Cell } from "../../core/reactive";
import { client } from "../../core/start";
import type { Filter } from "./filter";
import { FirstMessages } from "./first-messages";
import { PostList } from "./post-list";

/** What the reader has chosen in place of a forum's defaults, under "ID sort" and "ID layout". */
const choices = persisted<Readonly<Record<string, string>>>("forums", {}, parseStringRecord);

const choose = (key: string, value: number) => choices.update((all) => ({ ...all, [key]: String(value) }));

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
  opened: Id | undefined;
  #session = "";

  /** Continues the visit that was kept, unless the store has been replaced since. */
  static of(forum: Channel): Visit {
    const kept = Visit.#kept;
    return kept?.forum === forum.id && kept.#session === client.store.session.get() ? kept : new Visit(forum);
  }

  private constructor(forum: Channel) {
    const { id } = forum;
    this.forum = id;
    this.readUpTo = client.store.readUpTo(id);
    this.firstMessages = new FirstMessages(id);
    const byCreation = Number(choices.get()[`${id} sort`] ?? forum.default_sort_order) === SortOrder.creation;
    const matchAll = forum.default_tag_setting === "match_all";
    const filter: Filter = { text: "", tags: [], status: "all", matchAll, byCreation };
    this.list = new Cell(new PostList(id, filter, this.firstMessages));
  }

  setFilter(change: Partial<Filter>): void {
    const { byCreation } = change;
    if (byCreation !== undefined) choose(`${this.forum} sort`, byCreation ? SortOrder.creation : SortOrder.activity);
    const { filter } = this.list.get();
    const next = { ...filter, ...change };
    if (JSON.stringify(next) !== JSON.stringify(filter))
      this.list.set(new PostList(this.forum, next, this.firstMessages));
  }

  /** The page closes, for the channel `next` if any. */
  leave(next: Id | undefined): void {
    this.#session = client.store.session.get();
    Visit.#kept = client.store.channels.peek(next ?? "")?.parent_id === this.forum ? this : undefined;
  }
}
