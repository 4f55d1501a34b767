import { type Channel, ChannelType, type ForumEmoji, type Guild } from "./types";

/** The server's limits (docs/api/forums.md). */
export const forumLimits = { tags: 20, tagsOfPost: 5, tagName: 50, title: 100, guidelines: 4096 } as const;

/** The flag of a post. */
export const pinnedFlag = 2;
/** The flag of a forum. */
export const requireTagFlag = 16;

export const SortOrder = { activity: 0, creation: 1 } as const;
export const ForumLayout = { list: 1, gallery: 2 } as const;

export const isPinned = ({ flags = 0 }: Channel): boolean => (flags & pinnedFlag) !== 0;
export const requiresTag = ({ flags = 0 }: Pick<Channel, "flags">): boolean => (flags & requireTagFlag) !== 0;

/** How a forum looks until its reader chooses otherwise. */
export function defaultLayout({ type, default_forum_layout: layout }: Channel): number {
  return layout || (type === ChannelType.media ? ForumLayout.gallery : ForumLayout.list);
}

/** A forum's emoji as the rest of the client names one: its character, or `name:id`. Undefined for none, or one that was deleted. */
export function emojiKey(emoji: ForumEmoji | null | undefined, guild: Guild | undefined): string | undefined {
  if (!emoji?.emoji_id) return emoji?.emoji_name || undefined;
  const custom = guild?.emojis.find(({ id }) => id === emoji.emoji_id);
  return custom && `${custom.name}:${custom.id}`;
}

/** The inverse of `emojiKey`. */
export function forumEmoji(key: string | undefined): ForumEmoji {
  const [, id] = /:(\d+)$/.exec(key ?? "") ?? [];
  return id ? { emoji_id: id, emoji_name: null } : { emoji_id: null, emoji_name: key ?? null };
}
