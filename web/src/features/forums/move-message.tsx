import { useState } from "react";
import { moveThreadStrings } from "strings/moveThread";
import { postStrings } from "strings/post";
import { forumLimits, requiresTag } from "../../core/model/forum";
import type { Id, Message } from "../../core/model/types";
import { client } from "../../core/start";
import { ErrorText, useAttempt } from "../../ui/attempt";
import { Dialog } from "../../ui/dialog";
import { Field } from "../../ui/field";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { AccessPreview } from "../access-preview/preview";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { threadPath } from "../threads/actions";
import { DestinationPicker } from "./destination-picker";
import { forumsFor } from "./destinations";
import { TagPicker } from "./tags";

/** Makes a message the beginning of a forum's post, after saying who gains access to it. */
export function MoveMessage({ message, guild, onClose }: { message: Message; guild: Id; onClose(): void }) {
  const t = useStrings(moveThreadStrings);
  const words = useStrings(postStrings);
  const { store } = client;
  const forums = useValue(
    () => forumsFor(store.channelsOf(guild), (channel) => store.permissions({ channel })),
    [guild],
  );
  const [chosen, setChosen] = useState(forums.length === 1 ? forums[0]?.id : undefined);
  // The excerpt ends in an ellipsis if it is cut.
  const [title, setTitle] = useState(() => excerpt(message.content, namesIn(guild), forumLimits.title - 1));
  const [tags, setTags] = useState<Id[]>([]);
  const [isChecked, setChecked] = useState(false);
  /** The forum whose preview has been shown. */
  const [previewed, setPreviewed] = useState<Id>();
  const { busy, error, setError, attempt } = useAttempt(t.failed, { translated: true });
  const forum = forums.find(({ id }) => id === chosen);
  const name = title.trim();
  const lacksTag = forum !== undefined && tags.length === 0 && requiresTag(forum);
  const isReady = forum !== undefined && previewed === forum.id && !busy;

  const choose = (id: Id | undefined) => {
    setChosen(id);
    setTags([]);
    setChecked(false);
    setPreviewed(undefined);
    setError(undefined);
  };
  const move = () => {
    setChecked(true);
    if (!isReady || !name || lacksTag) return;
    return attempt(async () => {
      const body = { parent_id: forum.id, name, applied_tags: tags };
      const post = await client.api.post(`/channels/${message.channel_id}/messages/${message.id}/move`, body);
      toast(t.done(forum.name ?? ""), { label: t.open, run: () => navigate(threadPath(post)) });
      onClose();
    });
  };

  return (
    <Dialog title={t.message} onSubmit={move} onClose={onClose} submitLabel={t.move} canSubmit={isReady}>
      <DestinationPicker
        channels={forums}
        chosen={forum}
        hint={t.messageHint(store.nameOf(message.author.id, guild))}
        onChoose={choose}
      />
      <Field
        label={words.title}
        error={isChecked && !name ? words.titleMissing : undefined}
        value={title}
        onChange={setTitle}
        maxLength={forumLimits.title}
      />
      {forum && (
        <>
          <TagPicker
            forum={forum}
            chosen={tags}
            error={isChecked && lacksTag ? words.tagMissing : undefined}
            onChange={setTags}
          />
          <AccessPreview
            guild={guild}
            change={{ message: { channel_id: message.channel_id, parent_id: forum.id } }}
            onShown={() => setPreviewed(forum.id)}
          />
        </>
      )}
      <ErrorText text={error} />
    </Dialog>
  );
}
