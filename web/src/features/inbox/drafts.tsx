import { inboxStrings } from "strings/inbox";
import type { Id } from "../../core/model/types";
import { isSameText, noText, textOf } from "../../core/outbox/draft-text";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { useChannel } from "../message-card/card";
import { conversationPath } from "./navigation";
import { PlaceName, RowLink } from "./row";

/** The drafts of all the person's devices. */
export function Drafts() {
  const t = useStrings(inboxStrings);
  const channels = useValue(() => client.drafts.channels(), []);
  return (
    <div className="inbox-list" tabIndex={-1}>
      <ol>
        {channels.map((id) => (
          <Row key={id} id={id} />
        ))}
      </ol>
      <output>{channels.length === 0 ? t.noDrafts : t.draftsHint}</output>
    </div>
  );
}

function Row({ id }: { id: Id }) {
  const t = useStrings(inboxStrings);
  const channel = useChannel(id);
  const draft = useValue(() => client.drafts.get(id), [id]);
  // Without its channel, this is the only place to copy the whole text from.
  const text = useValue(
    () => (channel ? excerpt(draft.content, namesIn(channel.guild_id), 300) : draft.content),
    [draft, channel],
  );
  const isShared = useValue(() => isSameText(textOf(draft), client.store.sharedDrafts.get(id) ?? noText), [draft, id]);
  const remove = () => {
    client.drafts.set(id, { content: "", files: [] });
    toast(t.draftDeleted, { label: t.undo, run: () => client.drafts.has(id) || client.drafts.set(id, draft) });
  };
  return (
    <li className="inbox-item">
      <div className="inbox-place">
        {channel ? (
          <RowLink to={conversationPath(channel)}>
            <PlaceName channel={channel} />
          </RowLink>
        ) : (
          <b>{t.noChannel}</b>
        )}
        {!isShared && <span className="tag">{t.draftIsLocal}</span>}
        <IconButton icon="delete" label={t.deleteDraft} onClick={remove} />
      </div>
      <p className="inbox-text" dir="auto">
        {[draft.post?.title, text, ...draft.files.map(({ file }) => file.name)].filter(Boolean).join("\n")}
      </p>
    </li>
  );
}
