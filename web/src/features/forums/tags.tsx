import { useId } from "react";
import { postStrings } from "strings/post";
import { emojiKey, forumLimits } from "../../core/model/forum";
import { Permission } from "../../core/model/permissions";
import type { Channel, ForumTag, Id } from "../../core/model/types";
import { client } from "../../core/start";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { EmojiGlyph } from "../emoji/glyph";

/** Those of these tags that the forum still has, in its order. */
export function tagsOf(forum: Channel | undefined, ids: readonly Id[] = []): ForumTag[] {
  return forum?.available_tags?.filter(({ id }) => ids.includes(id)) ?? [];
}

function TagName({ tag, guild = "" }: { tag: ForumTag; guild: Id | undefined }) {
  const emoji = useValue(() => emojiKey(tag, client.store.guilds.get(guild)), [tag, guild]);
  return (
    <>
      {emoji && (
        <span aria-hidden="true">
          <EmojiGlyph emoji={emoji} />
        </span>
      )}
      <span dir="auto">{tag.name}</span>
    </>
  );
}

/** A post's tags, to read. */
export function AppliedTags({ post }: { post: Channel }) {
  const tags = useValue(() => tagsOf(client.store.channels.get(post.parent_id ?? ""), post.applied_tags), [post]);
  return tags.map((tag) => (
    <span key={tag.id} className="post-label">
      <TagName tag={tag} guild={post.guild_id} />
    </span>
  ));
}

interface TagButtonsProps {
  forum: Channel;
  tags: readonly ForumTag[];
  chosen: readonly Id[];
  isDisabled?(tag: ForumTag): boolean;
  onChange(chosen: Id[]): void;
}

export function TagButtons({ forum, tags, chosen, isDisabled, onChange }: TagButtonsProps) {
  return tags.map((tag) => {
    const isOn = chosen.includes(tag.id);
    return (
      <button
        key={tag.id}
        type="button"
        className="forum-chip"
        aria-pressed={isOn}
        disabled={isDisabled?.(tag)}
        onClick={() => onChange(isOn ? chosen.filter((id) => id !== tag.id) : [...chosen, tag.id])}
      >
        <TagName tag={tag} guild={forum.guild_id} />
      </button>
    );
  });
}

/** The tags that the user may put on a post. Read it inside `useValue`. */
export function usableTags({ id, available_tags: tags = [] }: Channel): ForumTag[] {
  const isModerator = client.store.permissions({ channel: id }) & Permission.manageThreads;
  return tags.filter(({ moderated }) => !moderated || isModerator);
}

interface TagPickerProps extends Pick<TagButtonsProps, "forum" | "chosen" | "onChange"> {
  error: string | undefined;
}

/** Chooses a post's tags. A moderated tag that it has shows to everybody, but only moderators can take it off. */
export function TagPicker({ forum, chosen, error, onChange }: TagPickerProps) {
  const t = useStrings(postStrings);
  const note = useId();
  const usable = useValue(() => usableTags(forum), [forum]);
  const tags = tagsOf(forum, [...usable.map(({ id }) => id), ...chosen]);
  const isFull = chosen.length >= forumLimits.tagsOfPost;
  if (tags.length === 0 && !error) return null;
  return (
    <fieldset className={error ? "field bad" : "field"} aria-describedby={note}>
      <legend>{t.tags}</legend>
      <div className="forum-chips">
        <TagButtons
          forum={forum}
          tags={tags}
          chosen={chosen}
          isDisabled={(tag) => !usable.includes(tag) || (isFull && !chosen.includes(tag.id))}
          onChange={onChange}
        />
      </div>
      <small id={note} role={error ? "alert" : undefined}>
        {error ?? (isFull && t.mostTags(forumLimits.tagsOfPost))}
      </small>
    </fieldset>
  );
}
