import { useState } from "react";
import { moveThreadStrings } from "strings/moveThread";
import { postStrings } from "strings/post";
import { requiresTag } from "../../core/model/forum";
import { type Channel, type Id, isForum, isPost, MessageType } from "../../core/model/types";
import { client } from "../../core/start";
import { ErrorText, useAttempt } from "../../ui/attempt";
import { Dialog } from "../../ui/dialog";
import { useStrings } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { AccessPreview } from "../access-preview/preview";
import { useMessage } from "../message-card/use-message";
import { DestinationPicker } from "./destination-picker";
import { destinationsOf, tagsAfterMove } from "./destinations";
import { TagPicker } from "./tags";

/** Moves a thread or a post to another channel or forum, after saying what that does. */
export function MoveThread({ thread, onClose }: { thread: Channel; onClose(): void }) {
  const t = useStrings(moveThreadStrings);
  const { tagMissing } = useStrings(postStrings);
  const { store } = client;
  const guild = thread.guild_id ?? "";
  const source = useValue(() => store.channels.get(thread.parent_id ?? ""), [thread]);
  const destinations = useValue(
    () => destinationsOf(thread, store.channelsOf(guild), (channel) => store.permissions({ channel })),
    [thread, guild],
  );
  const [chosen, setChosen] = useState<Id>();
  const [changedTags, setTags] = useState<Id[]>();
  const [isChecked, setChecked] = useState(false);
  /** The destination whose preview has been shown. */
  const [previewed, setPreviewed] = useState<Id>();
  const { busy, error, setError, attempt } = useAttempt(t.failed, { translated: true });
  const target = destinations.find(({ id }) => id === chosen);
  const forum = isForum(target) ? target : undefined;
  const tags = changedTags ?? tagsAfterMove(thread, source, forum);
  const lacksTag = forum !== undefined && tags.length === 0 && requiresTag(forum);
  const isReady = target !== undefined && previewed === target.id && !busy;

  const choose = (id: Id | undefined) => {
    setChosen(id);
    setTags(undefined);
    setChecked(false);
    setPreviewed(undefined);
    setError(undefined);
  };
  const move = () => {
    setChecked(true);
    if (!isReady || lacksTag) return;
    return attempt(async () => {
      await client.api.patch(`/channels/${thread.id}`, { parent_id: target.id, ...(forum && { applied_tags: tags }) });
      toast(t.done(target.name ?? ""));
      onClose();
    });
  };

  return (
    <Dialog
      title={isPost(thread) ? t.post : t.thread}
      onSubmit={move}
      onClose={onClose}
      submitLabel={t.move}
      canSubmit={isReady}
    >
      <DestinationPicker
        channels={destinations}
        chosen={target}
        hint={destinations.length > 0 ? t.hint : t.nowhere}
        onChoose={choose}
      />
      {source && !isForum(source) && <StarterNote thread={thread.id} source={source} />}
      {forum && (
        <TagPicker
          forum={forum}
          chosen={tags}
          error={isChecked && lacksTag ? tagMissing : undefined}
          onChange={setTags}
        />
      )}
      {target && (
        <AccessPreview
          guild={guild}
          change={{ thread: { id: thread.id, parent_id: target.id } }}
          onShown={() => setPreviewed(target.id)}
        />
      )}
      <ErrorText text={error} />
    </Dialog>
  );
}

/** The thread's view shows the message at which it was started, so people expect that to move too. */
function StarterNote({ thread, source }: { thread: Id; source: Channel }) {
  const t = useStrings(moveThreadStrings);
  const starter = useMessage(source.id, thread);
  return starter && starter.type !== MessageType.thread ? <p>{t.starterStays(source.name ?? "")}</p> : null;
}
