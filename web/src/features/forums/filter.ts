import { isPinned } from "../../core/model/forum";
import { compareIds, isAfter } from "../../core/model/ids";
import type { Channel, Id } from "../../core/model/types";

export const statuses = ["all", "unanswered", "answered", "following"] as const;

/** Which posts of a forum are wanted, and in which order. */
export interface Filter {
  /** With a text, the server finds the posts and ranks them. */
  readonly text: string;
  readonly tags: readonly Id[];
  readonly matchAll: boolean;
  readonly status: (typeof statuses)[number];
  readonly byCreation: boolean;
}

export const isNarrowed = ({ text, tags, status }: Filter): boolean =>
  text !== "" || tags.length > 0 || status !== "all";

/** The query of `GET /channels/{forum}/threads/search`. */
export function queryOf({ text, tags, matchAll, status, byCreation }: Filter) {
  return {
    name: text || undefined,
    tag: tags.join(",") || undefined,
    tag_setting: matchAll ? "match_all" : "match_some",
    answered: status === "answered" || (status === "unanswered" ? false : undefined),
    following: status === "following" || undefined,
    sort_by: text ? "relevance" : byCreation ? "creation_time" : "last_message_time",
  };
}

/** Whether a post passes the filter, apart from its text. */
export function matches(post: Channel, { tags, matchAll, status }: Filter): boolean {
  const has = (tag: Id) => post.applied_tags?.includes(tag);
  if (tags.length > 0 && !(matchAll ? tags.every(has) : tags.some(has))) return false;
  if (status === "following") return post.member !== undefined;
  return status === "all" || Boolean(post.answer_id) === (status === "answered");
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
