import { postStrings } from "strings/post";
import { emit } from "../../core/event-bus";
import { isPinned } from "../../core/model/forum";
import type { Channel } from "../../core/model/types";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { setMember } from "../threads/actions";
import { AppliedTags } from "./tags";

/** Above a post's messages: its state and tags, the way to its answer, and Follow. */
export function PostBar({ post }: { post: Channel }) {
  const t = useStrings(postStrings);
  const { id, answer_id: answer, member, thread_metadata: state } = post;
  const states = [isPinned(post) && t.pinned, state?.locked && t.locked, state?.archived && t.closed];
  return (
    <div className="post-bar">
      <div className="post-labels">
        {states.map(
          (name) =>
            name && (
              <span key={name} className="post-label outlined" title={name === t.closed ? t.closedHint : undefined}>
                {name}
              </span>
            ),
        )}
        <AppliedTags post={post} />
      </div>
      <div className="forum-chips">
        <IconButton icon="up" label={t.toTop} onClick={() => emit("JUMP_PRESSED", { channel_id: id, id })} />
        {answer && (
          <button
            type="button"
            className="forum-chip answered"
            onClick={() => emit("JUMP_PRESSED", { channel_id: id, id: answer })}
          >
            <Icon name="check" />
            {t.toAnswer}
          </button>
        )}
        <button
          type="button"
          className="forum-chip"
          aria-pressed={member !== undefined}
          onClick={() => setMember(id, client.store.me.get()?.id ?? "", !member)}
        >
          <Icon name="bell" />
          {member ? t.following : t.follow}
        </button>
      </div>
    </div>
  );
}
