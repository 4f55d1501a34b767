import { useEffect, useState } from "react";
import { forumStrings } from "strings/forum";
import type { Channel, Id } from "../../core/model/types";
import { client } from "../../core/start";
import { typingPauseMs } from "../../ui/debounced";
import { Link } from "../../ui/link";
import { LiveRegion } from "../../ui/live-region";
import { useStrings } from "../../ui/strings";
import { threadPath } from "../threads/actions";
import { AnsweredLabel } from "./tags";

const minLength = 3;

/** Posts whose title is like the one being written. They are a help, so a failed request shows nothing. */
export function SimilarPosts({ forum, title }: { forum: Id; title: string }) {
  const t = useStrings(forumStrings);
  const name = title.trim();
  const [posts, setPosts] = useState<readonly Channel[]>([]);
  useEffect(() => {
    if (name.length < minLength) return setPosts([]);
    const abort = new AbortController();
    const ask = () =>
      client.api.get(`/channels/${forum}/threads/similar`, { name }, abort.signal).then(
        ({ threads }) => setPosts(threads),
        () => {},
      );
    const timer = setTimeout(ask, typingPauseMs);
    return () => {
      clearTimeout(timer);
      abort.abort();
    };
  }, [forum, name]);
  return (
    <>
      <LiveRegion className="hidden">{posts.length > 0 && t.similarFound(posts.length)}</LiveRegion>
      {posts.length > 0 && (
        <section className="post-aside" aria-label={t.similar}>
          <h2>{t.similar}</h2>
          <ul>
            {posts.map((post) => (
              <li key={post.id}>
                <Link className="post-similar" to={threadPath(post)}>
                  <b dir="auto">{post.name}</b>
                  {post.answer_id && <AnsweredLabel />}
                  <small>{t.replies(post.message_count ?? 0)}</small>
                </Link>
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
