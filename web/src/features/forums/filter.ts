import { isPinned, SortOrder } from "../../core/model/forum";
import { compareIds, isAfter } from "../../core/model/ids";
import type { Channel, Id } from "../../core/model/types";

type PostState = NonNullable<Channel["state"]>;

/** The choices of the filter. `unanswered` stands for both open states. */
export const statuses = [
  "all",
  "unanswered",
  "needs_reply",
  "waiting",
  "answered",
  "duplicate",
  "closed",
  "following",
] as const;

/** A post's state, as the server decides it. It is read from the other fields, so that a change shows before its event has come. */
export function stateOf({ duplicate_of, answer_id, closed, state }: Channel): PostState {
  if (duplicate_of) return "duplicate";
  if (answer_id) return "answered";
  if (closed) return "closed";
  return state === "waiting" ? state : "needs_reply";
}

/** Whether a post's state follows from who wrote last. */
export const isOpen = (post: Channel): boolean => ["needs_reply", "waiting"].includes(stateOf(post));

/** A pinned post is no question, so it is not shown as waiting for anybody. */
export const isNotice = (post: Channel): boolean => isPinned(post) && isOpen(post);

/** The states that pass a choice, or undefined if all do. */
export function statesOf(status: Filter["status"]): readonly PostState[] | undefined {
  if (status === "all" || status === "following") return undefined;
  return status === "unanswered" ? ["needs_reply", "waiting"] : [status];
}

/** Which posts of a forum are wanted, and in which order. */
export interface Filter {
  /** With a text, the server finds the posts and ranks them. */
  readonly text: string;
  readonly tags: readonly Id[];
  readonly matchAll: boolean;
  readonly status: (typeof statuses)[number];
  readonly byCreation: boolean;
}

/** The parts of a filter that outlast a reload, as they are stored. Its words do not. */
export const storedFilter = ({ tags, matchAll, status, byCreation }: Filter) => ({
  tags: tags.join(),
  match: matchAll ? "match_all" : "match_some",
  status: String(status),
  sort: String(byCreation ? SortOrder.creation : SortOrder.activity),
});

/** The filter that a forum opens with: what was stored and still exists, or else the forum's defaults. */
export function restoredFilter(
  forum: Channel,
  stored: (part: keyof ReturnType<typeof storedFilter>) => string | undefined,
): Filter {
  return {
    text: "",
    tags: (stored("tags") ?? "").split(",").filter((id) => forum.available_tags?.some((tag) => tag.id === id)),
    matchAll: (stored("match") ?? forum.default_tag_setting) === "match_all",
    status: statuses.find((status) => status === stored("status")) ?? "all",
    byCreation: Number(stored("sort") ?? forum.default_sort_order) === SortOrder.creation,
  };
}

export const isNarrowed = ({ text, tags, status }: Filter): boolean =>
  text !== "" || tags.length > 0 || status !== "all";

/** The query of `GET /channels/{forum}/threads/counts`. */
export const tagQueryOf = ({ tags, matchAll }: Filter) =>
  ({ tag: tags.join(",") || undefined, tag_setting: matchAll ? "match_all" : "match_some" }) as const;

/** The query of `GET /channels/{forum}/threads/search`. */
export function queryOf(filter: Filter) {
  const { text, status, byCreation } = filter;
  return {
    name: text || undefined,
    ...tagQueryOf(filter),
    state: statesOf(status)?.join(),
    following: status === "following" || undefined,
    sort_by: text ? "relevance" : byCreation ? "creation_time" : "last_message_time",
  };
}

/** Whether a post passes the filter, apart from its text. */
export function matches(post: Channel, { tags, matchAll, status }: Filter): boolean {
  const has = (tag: Id) => post.applied_tags?.includes(tag);
  if (tags.length > 0 && !(matchAll ? tags.every(has) : tags.some(has))) return false;
  if (status === "following") return post.member !== undefined;
  const states = statesOf(status);
  return !states || (states.includes(stateOf(post)) && !isNotice(post));
}

/**
 * Orders posts as the server does: pinned ones first, then by falling key. Those below `boundary`, the key at which the loaded pages end,
 * are left out, because unknown posts may lie between.
 */
export function arrange(posts: readonly Channel[], keyOf: (post: Channel) => Id, boundary: Id | undefined): Id[] {
  return posts
    .map((post) => ({ id: post.id, key: keyOf(post), pinned: isPinned(post) }))
    .filter(({ key, pinned }) => pinned || !isAfter(boundary, key))
    .sort((a, b) => Number(b.pinned) - Number(a.pinned) || compareIds(b.key, a.key))
    .map(({ id }) => id);
}

/**
 * The post that follows or precedes one, in the order that the list had `before` it was opened. A reply moves a post to the top, and an answer
 * may take it off the list, but neither makes the reader start over. Posts that have come since are last.
 */
export function neighbour(before: readonly Id[], now: readonly Id[], from: Id | undefined, by: -1 | 1): Id | undefined {
  const order = [...new Set([...before, ...now])];
  const index = order.indexOf(from ?? "");
  const present = new Set(now);
  return (by > 0 || index < 0 ? order.slice(index + 1) : order.slice(0, index).reverse()).find((id) => present.has(id));
}
