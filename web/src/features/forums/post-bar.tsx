import { postStrings } from "strings/post";
import { emit } from "../../core/event-bus";
import { isPinned } from "../../core/model/forum";
import type { Channel } from "../../core/model/types";
import { isInboxPath } from "../../core/routes";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { currentPath } from "../../ui/router";
import { shortcuts } from "../../ui/shortcuts";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { setMember } from "../threads/actions";
import { Original } from "./answer";
import { closeAsDuplicate } from "./closing";
import { isOpen } from "./filter";
import { closeAndGoOn, goOn } from "./keys";
import { postPermissions } from "./requests";
import { SimilarQuestions } from "./similar";
import { StateLabel } from "./state";
import { AppliedTags } from "./tags";

const nextIcon = "M5 5l6 5-6 5zM15 5v10";

/** Above a post's messages: its bar, and the earlier posts that may answer it. */
export function PostBar({ post }: { post: Channel }) {
  const may = useValue(() => postPermissions(post), [post]);
  return (
    <>
      <Bar post={post} mayClose={may.edit && isOpen(post)} />
      {post.duplicate_of && <Original id={post.duplicate_of} />}
      {may.moderate && isOpen(post) && !isPinned(post) && (
        <SimilarQuestions
          key={post.id}
          post={post}
          onDuplicate={async (original) => (await closeAsDuplicate(post, original)) && goOn(post.id)}
        />
      )}
    </>
  );
}

/** A post's state and tags, the way to its answer, Follow, and the buttons for working through a forum without keys. */
function Bar({ post, mayClose }: { post: Channel; mayClose: boolean }) {
  const t = useStrings(postStrings);
  const { id, answer_id: answer, member, thread_metadata: state } = post;
  const states = [isPinned(post) && t.pinned, state?.locked && t.locked];
  const hasList = useValue(() => !isInboxPath(currentPath.get()), []);
  const close = () => closeAndGoOn(post);
  return (
    <div className="post-bar">
      <div className="post-labels">
        <StateLabel post={post} />
        {states.map(
          (name) =>
            name && (
              <span key={name} className="post-label outlined">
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
        {mayClose && <IconButton icon="clock" label={t.close} shortcut={shortcuts.closePost} onClick={close} />}
        {hasList && <IconButton icon={nextIcon} label={t.next} shortcut="Alt+PageDown" onClick={() => goOn(id)} />}
      </div>
    </div>
  );
}
