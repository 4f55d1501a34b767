import { useEffect, useRef, useState } from "react";
import { subscribe } from "../../core/event-bus";
import { forumLimits } from "../../core/model/forum";
import type { Channel, Id } from "../../core/model/types";
import { markFirstPaint } from "../../core/page/first-paint";
import { parseRoute } from "../../core/routes";
import { client } from "../../core/start";
import { currentPath } from "../../ui/router";
import { useValue } from "../../ui/value";
import { ReadOnlyNotice } from "../composer/composer";
import { readOnlyReason } from "../composer/restrictions";
import { useWatch } from "../message-card/use-watch";
import { isReading } from "../messages/channel-session";
import { NewPost } from "./new-post";
import { Posts } from "./posts";
import { Toolbar } from "./toolbar";
import { Visit } from "./visit";

/** A forum's posts, or the form for a new one. */
export function Forum({ forum }: { forum: Channel }) {
  const { id } = forum;
  const [visit] = useState(() => Visit.of(forum));
  const list = useValue(() => visit.list.get(), [visit]);
  const readOnly = useValue(() => readOnlyReason(id), [id]);
  const mayPost = !readOnly;
  const isWriting = useValue(() => visit.isWriting.get(), [visit]) && mayPost;
  const open = useValue(() => channelRoute()?.thread, []);
  const element = useRef<HTMLDivElement>(null);
  useWatch(id, true);
  useMarkRead(id);
  useEffect(() => markFirstPaint(), []);
  useEffect(() => list.open(), [list]);
  useEffect(() => {
    visit.enter();
    return () => visit.leave(channelRoute()?.thread ?? channelRoute()?.channel);
  }, [visit]);
  useEffect(
    () =>
      subscribe({
        POSTS_SEARCHED({ channel_id, words, write }) {
          if (channel_id !== visit.forum) return;
          visit.setFilter({ text: [...words].slice(0, forumLimits.title).join("") });
          if (write) visit.write();
        },
      }),
    [visit],
  );

  const stopWriting = () => {
    visit.isWriting.set(false);
    requestAnimationFrame(() => element.current?.querySelector<HTMLElement>(".forum-new")?.focus());
  };
  return (
    <div ref={element} className="forum">
      {isWriting ? (
        <NewPost
          forum={forum}
          onClose={stopWriting}
          onPosted={() => {
            visit.isWriting.set(false);
            visit.setFilter({ text: "" });
          }}
        />
      ) : (
        <>
          <Toolbar
            forum={forum}
            visit={visit}
            filter={list.filter}
            onWrite={mayPost ? () => visit.write() : undefined}
          />
          <Posts forum={forum} visit={visit} list={list} open={open} mayPost={mayPost} />
          {readOnly && <ReadOnlyNotice channel={id} why={readOnly} />}
        </>
      )}
    </div>
  );
}

function channelRoute() {
  const route = parseRoute(currentPath.get());
  return route.at === "channel" ? route : undefined;
}

/** A forum is read once its list was seen, whether or not its posts were opened. */
function useMarkRead(forum: Id): void {
  const newest = useValue(() => client.isSynced.get() && client.store.lastMessage(forum), [forum]);
  useEffect(() => {
    const mark = () => newest && isReading() && client.histories.markRead(forum, newest);
    mark();
    addEventListener("focus", mark);
    return () => removeEventListener("focus", mark);
  }, [forum, newest]);
}
