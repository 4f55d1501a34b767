import { memo, useEffect, useId } from "react";
import { forumStrings } from "strings/forum";
import { messageStrings } from "strings/message";
import { postStrings } from "strings/post";
import { change } from "../../core/actions";
import { formatFullDate, formatRelative } from "../../core/i18n/times";
import { emojiKey, forumEmoji, isPinned } from "../../core/model/forum";
import { isAfter, timeOf } from "../../core/model/ids";
import { type Channel, type Id, type Message, type Reaction, textOf } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { client } from "../../core/start";
import { AnimatedImage } from "../../ui/animated-image";
import { Badge } from "../../ui/badge";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { isTouch, roomyScreen, useMediaQuery } from "../../ui/media";
import { contextMenu } from "../../ui/press";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { EmojiGlyph } from "../emoji/glyph";
import { sources } from "../files/address";
import { isCovered, kindOf } from "../files/kind";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { authorName, isBlocked } from "../messages/author";
import { keyOf, nameOf } from "../messages/reactions";
import { threadPath } from "../threads/actions";
import { postPermissions } from "./requests";
import { StateLabel } from "./state";
import { AppliedTags } from "./tags";
import type { Visit } from "./visit";

const repliesIcon = "M3.5 4.5h13v9H9l-3.5 3v-3h-2z";

interface PostCardProps {
  id: Id;
  visit: Visit;
  isGallery: boolean;
  isOpen: boolean;
}

/** A post in its forum's list. Its title is the link, and covers the whole card. */
export const PostCard = memo(function PostCard({ id, visit, isGallery, isOpen }: PostCardProps) {
  const t = useStrings(postStrings);
  const { fresh } = useStrings(forumStrings);
  const post = useValue(() => client.store.channels.get(id), [id]);
  const message = useValue(() => visit.firstMessages.get(id), [visit, id]);
  const isHidden = useValue(() => Boolean(message && isBlocked(message.author.id)), [message]);
  const wasOpened = useValue(() => Boolean(client.store.readStates.get(id)?.last_message_id), [id]);
  const isUnread = useValue(() => client.store.unread({ channel: id }).unread, [id]);
  const details = useId();
  // Where the link leads depends on the room.
  useMediaQuery(roomyScreen);
  useEffect(() => visit.firstMessages.watch(id), [visit, id]);
  if (!post) return null;
  const isNew = !wasOpened && isAfter(id, visit.readUpTo) && post.owner_id !== client.store.me.get()?.id;
  const classes = ["post-card", isGallery && "gallery", wasOpened && !isUnread && "read", isOpen && "open"];
  return (
    <article
      className={classes.filter(Boolean).join(" ")}
      {...contextMenu((at) => showOverlay({ type: "channel-menu", id, at }))}
    >
      <h2 dir="auto">
        <Link
          to={threadPath(post)}
          data-post={id}
          aria-current={isOpen || undefined}
          aria-describedby={`${details}labels ${details}counts`}
          draggable={false}
          onClick={() => {
            if (!isOpen) visit.open(id);
            // Escape leads here from the reply field, and Enter leads back.
            else if (!isTouch()) document.querySelector<HTMLElement>(".thread-panel .composer textarea")?.focus();
          }}
        >
          {post.name}
        </Link>
      </h2>
      <div id={`${details}labels`} className="post-labels">
        {isNew && <span className="post-label fresh">{fresh}</span>}
        {isPinned(post) && (
          <span className="post-state" role="img" aria-label={t.pinned}>
            <Icon name="pin" />
          </span>
        )}
        {post.thread_metadata?.locked && (
          <span className="post-state" role="img" aria-label={t.locked}>
            <Icon name="lock" />
          </span>
        )}
        <StateLabel post={post} />
        <AppliedTags post={post} />
      </div>
      {/* A moved thread never had a first message. The server renames a post when that is deleted. */}
      <Excerpt
        message={post.name === "[deleted]" ? message : (message ?? undefined)}
        guild={post.guild_id}
        isHidden={isHidden}
      />
      {message && !isHidden && <Picture message={message} isGallery={isGallery} />}
      <div className="post-counts">
        {message && <TopReaction post={post} message={message} visit={visit} />}
        <Counts id={`${details}counts`} post={id} hasNews={wasOpened && isUnread} />
      </div>
    </article>
  );
});

interface ExcerptProps {
  message: Message | null | undefined;
  guild: Id | undefined;
  isHidden: boolean;
}

function Excerpt({ message, guild, isHidden }: ExcerptProps) {
  const t = useStrings(messageStrings);
  const author = useValue(() => message && authorName(message, guild), [message, guild]);
  const text = useValue(() => {
    if (!message) return "";
    const user = (id: Id) => nameOf(id, message.mentions.find((one) => one.id === id)?.username ?? "?", guild);
    const [embed] = message.embeds;
    return excerpt(textOf(message) || embed?.title || embed?.description || "", { ...namesIn(guild), user }, 300);
  }, [message, guild]);
  if (!message || isHidden) {
    return <p className="post-excerpt">{message !== undefined && <i>{isHidden ? t.blocked(1) : t.gone}</i>}</p>;
  }
  return (
    <p className="post-excerpt" dir="auto">
      <b>{author}:</b> {text || <i>{t.filesOnly}</i>}
    </p>
  );
}

/** The first picture of a message that is no spoiler. */
function Picture({ message, isGallery }: { message: Message; isGallery: boolean }) {
  const file = message.attachments.find((one) => kindOf(one) === "picture" && !isCovered(one));
  const url = file?.url ?? message.embeds.find(({ image }) => image?.proxy_url)?.image?.proxy_url;
  if (!url) return null;
  const side = isGallery ? 520 : 160;
  return (
    <AnimatedImage
      className="post-picture"
      {...sources(url, { width: side, height: side })}
      alt={file?.description ?? ""}
      decoding="async"
      fallback={null}
    />
  );
}

/** The forum's default reaction, or else the one that most people chose. */
function TopReaction({ post, message, visit }: { post: Channel; message: Message; visit: Visit }) {
  const t = useStrings(messageStrings);
  const { notReacted } = useStrings(forumStrings);
  const mayReact = useValue(() => postPermissions(post).react, [post]);
  const preset = useValue(() => {
    const { channels, guilds } = client.store;
    return emojiKey(channels.get(visit.forum)?.default_reaction_emoji, guilds.get(post.guild_id ?? ""));
  }, [visit, post]);
  const { reactions = [] } = message;
  const reaction = preset
    ? (reactions.find(({ emoji }) => keyOf(emoji) === preset) ?? unusedReaction(preset))
    : reactions.toSorted((a, b) => b.count - a.count)[0];
  if (!reaction) return null;
  const { emoji, count, me } = reaction;
  const path = `/channels/${post.id}/messages/${post.id}/reactions/${encodeURIComponent(keyOf(emoji))}/@me` as const;
  const patch = visit.firstMessages.ownReaction(post.id, emoji, !me);
  const toggle = () =>
    tryOrToast(notReacted, () => change([patch], () => (me ? client.api.delete(path) : client.api.put(path))));
  return (
    <div className="reactions">
      <button
        type="button"
        aria-pressed={me}
        aria-label={t.reaction({ emoji: emoji.name, count })}
        disabled={!mayReact && !me}
        onClick={toggle}
      >
        <EmojiGlyph emoji={keyOf(emoji)} />
        {count > 0 && <span>{count}</span>}
      </button>
    </div>
  );
}

function unusedReaction(key: string): Reaction {
  const { emoji_id: id } = forumEmoji(key);
  return { emoji: { id, name: id ? key.slice(0, key.lastIndexOf(":")) : key }, count: 0, me: false };
}

function Counts({ id, post, hasNews }: { id: string; post: Id; hasNews: boolean }) {
  const t = useStrings(forumStrings);
  const replies = useValue(() => client.store.threadSizes.get(post) ?? 0, [post]);
  const mentions = useValue(() => client.store.unread({ channel: post }).mentions, [post]);
  const time = useValue(() => timeOf(client.store.lastMessage(post) ?? post), [post]);
  const ago = useValue(() => formatRelative(time), [time]);
  return (
    <p id={id}>
      <Icon name={repliesIcon} />
      <span aria-hidden="true">{replies}</span>
      <span className="hidden">
        {[t.replies(replies), mentions > 0 && t.mentions(mentions)].filter(Boolean).join(", ")}
      </span>
      {hasNews && <b>{t.newMessages}</b>}
      <Badge of={mentions} />
      <time dateTime={new Date(time).toISOString()} title={formatFullDate(time)}>
        {ago}
      </time>
    </p>
  );
}
