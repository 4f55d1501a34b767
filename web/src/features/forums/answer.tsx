import { postStrings } from "strings/post";
import { emit } from "../../core/event-bus";
import { Permission } from "../../core/model/permissions";
import { type Channel, type Id, isForum } from "../../core/model/types";
import { channelQuery, messageQuery } from "../../core/query/common";
import { channelPath, parseRoute } from "../../core/routes";
import { client } from "../../core/start";
import { Icon } from "../../ui/icon";
import { Link } from "../../ui/link";
import { roomyScreen } from "../../ui/media";
import { currentPath } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { readOnlyReason } from "../composer/restrictions";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { MessageCard } from "../message-card/card";
import { panel } from "../slots/slots";
import { StateLabel } from "./state";

/** An original may have become a duplicate itself. So many are followed. */
const maxHops = 5;

/** A post that the person may read: null if there is none, and undefined while it loads. Read it inside `useValue`. */
function readablePost(id: Id): Channel | null | undefined {
  const { store } = client;
  const known = store.channels.get(id);
  const { data: post, error } = known ? { data: known, error: undefined } : channelQuery(id).read();
  if (error) return null;
  if (!post) return undefined;
  // The query may be older than a loss of access.
  const forum = store.channels.get(post.parent_id ?? "");
  const mayRead = forum && store.permissions({ channel: forum.id }) & Permission.readHistory;
  return mayRead && !store.isAgeGated(forum) ? post : null;
}

/** The post at which a question is dealt with: itself, or what it is a duplicate of. Like `readablePost`. */
export function originalOf(id: Id): Channel | null | undefined {
  let post = readablePost(id);
  for (let hops = 0; post?.duplicate_of && hops < maxHops; hops++) {
    const next = readablePost(post.duplicate_of);
    if (next === null) break;
    post = next;
  }
  return post;
}

/** The address of a post's answer, or else of the post. */
const answerPath = (post: Channel): string => channelPath(post, post.answer_id ?? undefined);

function Excerpt({ text, guild }: { text: string; guild: Id | undefined }) {
  return <p dir="auto">{useValue(() => excerpt(text, namesIn(guild), 400), [text, guild])}</p>;
}

/** The beginning of a post's answer, if it has one. */
export function Answer({ post }: { post: Channel }) {
  const t = useStrings(postStrings);
  const { id, answer_id: answer, guild_id: guild } = post;
  const message = useValue(() => {
    const found = answer ? messageQuery(id, answer).read() : undefined;
    return found?.error ? undefined : found?.data;
  }, [id, answer]);
  if (!message) return null;
  return (
    <div className="post-quote">
      <MessageCard message={message} guild={guild} renderText={(text) => <Excerpt text={text} guild={guild} />} />
      <Link className="post-action" to={answerPath(post)}>
        <Icon name="check" />
        {t.toAnswer}
      </Link>
    </div>
  );
}

/** Puts the link to a post's answer into the field of the open channel, if there is one. */
export function InsertLink({ post }: { post: Channel }) {
  const t = useStrings(postStrings);
  const target = useValue(() => {
    const route = parseRoute(currentPath.get());
    const open = route.at === "channel" ? client.store.channels.get(route.thread ?? route.channel ?? "") : undefined;
    return open && !isForum(open) && !readOnlyReason(open.id) ? open.id : undefined;
  }, []);
  if (!target || target === post.id) return null;
  const insert = () => {
    // There a panel covers the field.
    if (!matchMedia(roomyScreen).matches) panel.set(null);
    emit("LINK_INSERTED", { channel_id: target, link: location.origin + answerPath(post) });
  };
  return (
    <button type="button" className="post-action" onClick={insert}>
      <Icon name="link" />
      {t.insertLink}
    </button>
  );
}

/** Below a post's hits in the search: its state, and its answer unless that is one of the hits. */
export function FoundPost({ post: id, hits }: { post: Id; hits: readonly Id[] }) {
  const post = useValue(() => readablePost(id), [id]);
  const original = useValue(() => originalOf(id), [id]);
  if (!post) return null;
  return (
    <>
      {original && !hits.includes(original.answer_id ?? "") && <Answer post={original} />}
      <div className="post-actions">
        <StateLabel post={post} />
        <InsertLink post={original ?? post} />
      </div>
    </>
  );
}

/** Above a duplicate's messages: the earlier post and its answer, for those who may read them. */
export function Original({ id }: { id: Id }) {
  const t = useStrings(postStrings);
  const original = useValue(() => originalOf(id), [id]);
  if (original === undefined) return null;
  return (
    <section className="post-help" aria-label={t.askedBefore}>
      {original ? (
        <>
          <p>
            {t.askedBefore}{" "}
            <Link to={channelPath(original)}>
              <bdi>{original.name}</bdi>
            </Link>
          </p>
          <Answer post={original} />
        </>
      ) : (
        <p>{t.originalHidden}</p>
      )}
    </section>
  );
}
