import { useEffect, useState } from "react";
import { forumStrings } from "strings/forum";
import { postStrings } from "strings/post";
import { retryRateLimited } from "../../core/api/rate-limit";
import { forumLimits } from "../../core/model/forum";
import { type Channel, type Id, isPost } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { typingPauseMs } from "../../ui/debounced";
import { Link } from "../../ui/link";
import { LiveRegion } from "../../ui/live-region";
import { roomyScreen } from "../../ui/media";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { threadPath } from "../threads/actions";
import { InsertLink, originalOf } from "./answer";
import { StateLabel } from "./state";

const minLength = 3;
/** Beside a question, the messages need the room. */
const shownBeside = 3;
/** A post that is only passed on the way to another causes no search. */
const skippingMs = 150;

/** Posts with a title like this one, and whether they were found for it and not for the one before. */
function useSimilar(forum: Id, title: string) {
  const name = [...title.trim()].slice(0, forumLimits.title).join("");
  const [found, setFound] = useState<{ name?: string; posts: readonly Channel[]; error?: unknown }>({ posts: [] });
  const [first] = useState(name);
  useEffect(() => {
    if (name.length < minLength) return setFound({ name, posts: [] });
    const abort = new AbortController();
    const ask = () =>
      retryRateLimited(
        () => client.api.get(`/channels/${forum}/threads/similar`, { name }, abort.signal),
        abort.signal,
      ).then(
        ({ threads }) => setFound({ name, posts: threads }),
        (error: unknown) => abort.signal.aborted || setFound({ name, posts: [], error }),
      );
    const timer = setTimeout(ask, name === first ? skippingMs : typingPauseMs);
    return () => {
      clearTimeout(timer);
      abort.abort();
    };
  }, [forum, name, first]);
  return { ...found, isCurrent: found.name === name };
}

/** The similar posts of which this one can be a duplicate, the answered ones first. */
export function useOriginals(post: Channel, title: string) {
  const found = useSimilar(post.parent_id ?? "", title);
  // The duplicates of a common question can take all the places, so each stands for its original.
  const originals = useValue(
    () => found.posts.map((one) => (one.duplicate_of ? originalOf(one.duplicate_of) : one)),
    [found.posts],
  );
  const others = originals.flatMap((one, index) => {
    const isFirst = originals.findIndex((other) => other?.id === one?.id) === index;
    return one && isFirst && isPost(one) && one.id !== post.id && !one.duplicate_of ? [one] : [];
  });
  return {
    ...found,
    isCurrent: found.isCurrent && !originals.includes(undefined),
    posts: others.toSorted((a, b) => Number(!!b.answer_id) - Number(!!a.answer_id)),
  };
}

function SimilarLink({ post }: { post: Channel }) {
  const t = useStrings(forumStrings);
  return (
    <Link className="post-similar" to={threadPath(post)}>
      <b dir="auto">{post.name}</b>
      {post.answer_id && <StateLabel post={post} />}
      <small>{t.replies(post.message_count ?? 0)}</small>
    </Link>
  );
}

/** Posts whose title is like the one being written. */
export function SimilarPosts({ forum, title }: { forum: Id; title: string }) {
  const t = useStrings(forumStrings);
  const { posts } = useSimilar(forum, title);
  return (
    <>
      <LiveRegion className="hidden">{posts.length > 0 && t.similarFound(posts.length)}</LiveRegion>
      {posts.length > 0 && (
        <section className="post-aside" aria-label={t.similar}>
          <h2>{t.similar}</h2>
          <ul>
            {posts.map((post) => (
              <li key={post.id}>
                <SimilarLink post={post} />
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

/** For moderators, above an open question. On a small screen it is folded. */
export function SimilarQuestions({ post, onDuplicate }: { post: Channel; onDuplicate(original: Channel): unknown }) {
  const t = useStrings(forumStrings);
  const { closeDuplicate } = useStrings(postStrings);
  const posts = useOriginals(post, post.name ?? "").posts.slice(0, shownBeside);
  if (posts.length === 0) return null;
  return (
    <details className="post-help" open={matchMedia(roomyScreen).matches}>
      <summary>{`${t.similar} (${posts.length})`}</summary>
      <ul>
        {posts.map((one) => (
          <li key={one.id} className="post-actions">
            <SimilarLink post={one} />
            <InsertLink post={one} />
            <Button kind="quiet" className="post-action" onClick={() => onDuplicate(one)}>
              {closeDuplicate}
            </Button>
          </li>
        ))}
      </ul>
    </details>
  );
}
