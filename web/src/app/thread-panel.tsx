import { useEffect, useRef } from "react";
import { appStrings } from "strings/app";
import { threadStrings } from "strings/thread";
import { activeChannel } from "../core/active-channel";
import { type Channel, type Id, isPost } from "../core/model/types";
import { channelPath } from "../core/routes";
import { client } from "../core/start";
import { iconOf } from "../features/channels/kind";
import { PostBar } from "../features/forums/post-bar";
import { ChannelView } from "../features/messages/channel-view";
import { PinsButton } from "../features/pins/pins-button";
import { threadPath } from "../features/threads/actions";
import { ThreadMenuButton } from "../features/threads/menu-button";
import { FindThread } from "../features/threads/page";
import { Icon } from "../ui/icon";
import { Link } from "../ui/link";
import { isTouch } from "../ui/media";
import { navigate } from "../ui/router";
import { useStrings } from "../ui/strings";
import { tooltip } from "../ui/tooltip";
import { useValue } from "../ui/value";

const expandIcon = "M11.5 4H16v4.5M16 4l-4.5 4.5M8.5 16H4v-4.5M4 16l4.5-4.5";

/** A thread beside its channel. */
export function ThreadPanel({ guild, channel, id }: { guild: Id; channel: Id; id: Id }) {
  const t = useStrings(threadStrings);
  const { noChannel, noChannelHint } = useStrings(appStrings);
  const found = useValue(() => client.store.channels.get(id), [id]);
  const thread = found?.thread_metadata && found.parent_id === channel ? found : undefined;
  // A moved thread opens beside its new channel, also from a link to its old one.
  const moved = found?.thread_metadata && !thread ? threadPath(found) : undefined;
  useEffect(() => {
    if (moved) navigate(moved, true);
  }, [moved]);
  const element = useRef<HTMLElement>(null);
  const isShown = thread !== undefined;
  useEffect(() => {
    if (isShown && element.current) return shareInput(element.current, id, channel);
  }, [isShown, id, channel]);
  return (
    <section ref={element} className="thread-panel" aria-label={t.thread}>
      <header>
        {thread && <ThreadTitle thread={thread} />}
        <Link className="tool" to={channelPath({ id: channel, guild_id: guild })} {...tooltip(t.close)}>
          <Icon name="close" />
        </Link>
      </header>
      {thread && isPost(thread) && <PostBar post={thread} />}
      {thread ? (
        <ChannelView channel={id} />
      ) : (
        <FindThread id={id}>
          <div className="nothing">
            <b>{noChannel}</b>
            <p>{noChannelHint}</p>
          </div>
        </FindThread>
      )}
    </section>
  );
}

function ThreadTitle({ thread }: { thread: Channel }) {
  const t = useStrings(threadStrings);
  const state = isPost(thread) ? undefined : thread.thread_metadata;
  return (
    <>
      <Icon name={iconOf(thread)} />
      <h2 dir="auto" tabIndex={-1}>
        {thread.name}
      </h2>
      {state?.archived && <span className="tag">{t.archived}</span>}
      {state?.locked && <span className="tag">{t.locked}</span>}
      <ThreadMenuButton channel={thread.id} />
      <PinsButton channel={thread.id} />
      <Link className="tool" to={channelPath(thread)} {...tooltip(t.fullView)}>
        <Icon name={expandIcon} />
      </Link>
    </>
  );
}

/** Focuses the thread, and from then on makes active whichever side was used last. The returned function hands back to the channel. */
function shareInput(panel: HTMLElement, thread: Id, channel: Id): () => void {
  const fieldIn = (place: Element | null) =>
    isTouch() ? undefined : place?.querySelector<HTMLElement>(".composer textarea");
  const follow = ({ target }: Event) => {
    if (!(target instanceof Element)) return;
    if (panel.contains(target)) activeChannel.set(thread);
    else if (target.closest("main")) activeChannel.set(channel);
  };
  const end = new AbortController();
  for (const name of ["focusin", "pointerdown", "dragover"]) {
    document.addEventListener(name, follow, { capture: true, signal: end.signal });
  }
  activeChannel.set(thread);
  (fieldIn(panel) ?? panel.querySelector("h2"))?.focus({ preventScroll: true });
  return () => {
    end.abort();
    activeChannel.set(undefined);
    const main = document.querySelector("main");
    if (document.activeElement === document.body) (fieldIn(main) ?? main)?.focus({ preventScroll: true });
  };
}
