import { useState } from "react";
import { postStrings } from "strings/post";
import { threadStrings } from "strings/thread";
import { forumLimits, isPinned, pinnedFlag, requiresTag } from "../../core/model/forum";
import type { Channel, Id } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { copyToClipboard } from "../../ui/copy";
import { copyIdItem } from "../../ui/copy-id";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { Field } from "../../ui/field";
import { Menu } from "../../ui/menu";
import type { Anchor } from "../../ui/popover";
import { shortcuts } from "../../ui/shortcuts";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useContributions } from "../slots/slots";
import { setMember } from "../threads/actions";
import { confirmDeleteThread } from "../threads/menu";
import { askForOriginal } from "./keys";
import { changePost, postPermissions } from "./requests";
import { TagPicker, tagsOf } from "./tags";

/** The menu of a post. */
export function PostMenu({ id, at, onClose }: { id: Id; at: Anchor; onClose(): void }) {
  const t = useStrings(postStrings);
  const shared = useStrings(threadStrings);
  const post = useValue(() => client.store.channels.get(id), [id]);
  const may = useValue(() => post && postPermissions(post), [post]);
  const contributed = useContributions("channel-menu", { channel: id, guild: post?.guild_id });
  if (!post?.thread_metadata || !may) return null;
  const { locked } = post.thread_metadata;
  const isClosed = post.closed || Boolean(post.duplicate_of);
  const confirmDelete = () => confirmDeleteThread(post, t.delete, t.notDeleted);
  return (
    <Menu
      label={shared.postMenu}
      at={at}
      onClose={onClose}
      items={[
        { label: shared.read, icon: "check", run: () => client.histories.markAllRead([id]) },
        {
          label: post.member ? t.unfollowPost : t.followPost,
          icon: post.member ? "bellOff" : "bell",
          run: () => setMember(id, client.store.me.get()?.id ?? "", !post.member),
        },
        {
          label: shared.copy,
          icon: "link",
          run: () => copyToClipboard(location.origin + channelPath(post), shared.copied),
        },
        copyIdItem(post.id),
        ...contributed,
        "separator",
        may.edit && {
          label: t.edit,
          icon: "edit",
          run: () => openDialog((close) => <EditPost post={post} onClose={close} />),
        },
        may.moderate && {
          label: isPinned(post) ? t.unpin : t.pin,
          icon: "pin",
          run: () => changePost(post, { flags: (post.flags ?? 0) ^ pinnedFlag }),
        },
        may.edit && {
          label: isClosed ? t.reopen : t.close,
          icon: "clock",
          ...(!isClosed && { shortcut: shortcuts.closePost }),
          run: () => changePost(post, isClosed ? { archived: false, duplicate_of: null } : { archived: true }),
        },
        may.edit &&
          !post.duplicate_of && {
            label: t.closeDuplicate,
            icon: "link",
            shortcut: shortcuts.closeDuplicate,
            run: () => askForOriginal(post),
          },
        may.moderate && {
          label: locked ? t.unlock : t.lock,
          icon: "lock",
          run: () => changePost(post, { locked: !locked }),
        },
        "separator",
        may.delete && { label: t.delete, icon: "delete", danger: true, run: confirmDelete },
      ]}
    />
  );
}

/** Sends only what was changed here, so that it does not undo somebody else's change of the rest. */
function EditPost({ post, onClose }: { post: Channel; onClose(): void }) {
  const t = useStrings(postStrings);
  const forum = useValue(() => client.store.channels.get(post.parent_id ?? ""), [post]);
  const [title, setTitle] = useState(post.name ?? "");
  const [changedTags, setTags] = useState<Id[]>();
  const [isChecked, setChecked] = useState(false);
  if (!forum) return null;
  const name = title.trim();
  const tags = tagsOf(forum, changedTags ?? post.applied_tags).map(({ id }) => id);
  const lacksTag = changedTags !== undefined && tags.length === 0 && requiresTag(forum);
  const save = async () => {
    setChecked(true);
    if (!name || lacksTag) return;
    const change = { ...(name !== post.name && { name }), ...(changedTags && { applied_tags: tags }) };
    if (Object.keys(change).length === 0 || (await changePost(post, change))) onClose();
  };
  return (
    <Dialog title={t.edit} onSubmit={save} onClose={onClose} submitLabel={t.save}>
      <Field
        label={t.title}
        error={isChecked && !name ? t.titleMissing : undefined}
        value={title}
        onChange={setTitle}
        maxLength={forumLimits.title}
        data-autofocus
      />
      <TagPicker
        forum={forum}
        chosen={tags}
        error={isChecked && lacksTag ? t.tagMissing : undefined}
        onChange={setTags}
      />
    </Dialog>
  );
}
