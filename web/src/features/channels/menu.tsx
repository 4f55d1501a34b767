import { channelStrings } from "strings/channel";
import { markRead, saveChannelSettings } from "../../core/actions";
import { deleteChannel } from "../../core/deletions";
import { isGuest } from "../../core/model/guests";
import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { channelPath, routePath } from "../../core/routes";
import { client } from "../../core/start";
import { isMuteActive } from "../../core/store/muting";
import { copyToClipboard } from "../../ui/copy";
import { copyIdItem } from "../../ui/copy-id";
import { ConfirmDialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { Menu } from "../../ui/menu";
import { rare } from "../../ui/menu-items";
import type { Anchor } from "../../ui/popover";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { RestoreNote } from "../restore-note/restore-note";
import { useContributions } from "../slots/slots";
import { duplicateItem } from "./duplicate";
import { movesForStep } from "./order";
import { reorderChannels } from "./reorder";

interface ChannelMenuProps {
  id: Id;
  at: Anchor;
  onClose(): void;
}

/** The menu of a channel or a category. */
export function ChannelMenu({ id, at, onClose }: ChannelMenuProps) {
  const t = useStrings(channelStrings);
  const channel = useValue(() => client.store.channels.get(id), [id]);
  const guild = channel?.guild_id;
  const asGuest = useValue(
    () => isGuest(client.store.members(guild ?? "").get(client.store.me.get()?.id ?? "")),
    [guild],
  );
  const permissions = useValue(() => client.store.permissions({ channel: id }), [id]);
  const isMuted = useValue(() => isMuteActive(channel && client.store.notificationSettings(channel)[0]), [channel]);
  const manages = Boolean(permissions & Permission.manageChannels);
  const arranges = useValue(
    () => Boolean(guild && client.store.permissions({ guild }) & Permission.manageChannels),
    [guild],
  );
  const contributed = useContributions("channel-menu", { channel: id, guild });
  if (!channel || !guild) return null;
  const isCategory = channel.type === ChannelType.category;
  const move = (by: -1 | 1) => reorderChannels(guild, movesForStep(client.store.channelsOf(guild), id, by));

  const children = () => client.store.channelsOf(guild).flatMap((one) => (one.parent_id === id ? one.id : []));
  const read = () => markRead(isCategory ? children() : [id]);
  const mute = () => saveChannelSettings(channel, { muted: !isMuted, mute_config: null });
  return (
    <Menu
      label={t.menuOf(channel.name ?? "")}
      at={at}
      onClose={onClose}
      items={[
        { label: t.read, icon: "check", run: () => tryOrToast(t.notRead, read) },
        { label: isMuted ? t.unmute : t.mute, icon: "bellOff", run: () => tryOrToast(t.notKept, mute) },
        ...contributed,
        "separator",
        !isCategory &&
          Boolean(permissions & Permission.createInvites) &&
          !asGuest && {
            label: t.invite,
            icon: "personAdd",
            run: () => showOverlay({ type: "invite", guild, channel: id }),
          },
        !isCategory && {
          label: t.copy,
          icon: "link",
          run: () => copyToClipboard(location.origin + channelPath(channel), t.copied),
        },
        copyIdItem(id),
        "separator",
        manages && {
          label: t.edit,
          icon: "settings",
          run: () => navigate(routePath({ at: "guild-settings", guild, page: "channels", item: id })),
        },
        ...rare(
          arranges && !isCategory && duplicateItem(channel),
          arranges && { label: t.up, icon: "up", shortcut: "Alt+↑", run: () => move(-1) },
          arranges && { label: t.down, icon: "down", shortcut: "Alt+↓", run: () => move(1) },
        ),
        "separator",
        manages && {
          label: t.delete,
          icon: "delete",
          danger: true,
          run: () => openDialog((close) => <DeleteChannel channel={channel} onClose={close} />),
        },
      ]}
    />
  );
}

function DeleteChannel({ channel, onClose }: { channel: Channel; onClose(): void }) {
  const t = useStrings(channelStrings);
  const remove = () => void tryOrToast(t.notDeleted, () => deleteChannel(channel));
  return (
    <ConfirmDialog
      title={t.deleteTitle(channel.name ?? "")}
      confirmLabel={t.delete}
      danger
      onConfirm={remove}
      onClose={onClose}
    >
      <p>{channel.type === ChannelType.category ? t.deleteCategoryText : t.deleteText}</p>
      <RestoreNote />
    </ConfirmDialog>
  );
}
