import { channelWords } from "words/channel";
import { markRead, saveChannelSettings } from "../../core/actions";
import { deleteChannel } from "../../core/deletions";
import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id } from "../../core/model/types";
import { show } from "../../core/overlays";
import { addressOf, channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { isMuting } from "../../core/store/muting";
import { copy } from "../../ui/copy";
import { Ask } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Menu } from "../../ui/menu";
import type { Anchor } from "../../ui/popover";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { useOffered } from "../slots/slots";
import { stepped } from "./order";
import { arrangeChannels } from "./reorder";

interface ChannelMenuProps {
  id: Id;
  at: Anchor;
  onClose(): void;
}

/** The menu of a channel or a category. */
export function ChannelMenu({ id, at, onClose }: ChannelMenuProps) {
  const words = useWords(channelWords);
  const channel = useValue(() => client.store.channels.get(id), [id]);
  const guild = channel?.guild_id;
  const rights = useValue(() => client.store.permissions({ channel: id }), [id]);
  const isMuted = useValue(() => isMuting(channel && client.store.choicesFor(channel)[0]), [channel]);
  const manages = Boolean(rights & Permission.manageChannels);
  const arranges = useValue(
    () => Boolean(guild && client.store.permissions({ guild }) & Permission.manageChannels),
    [guild],
  );
  const offered = useOffered("channel-menu", { channel: id, guild });
  if (!channel || !guild) return null;
  const isCategory = channel.type === ChannelType.category;
  const move = (by: -1 | 1) => arrangeChannels(guild, stepped(client.store.channelsOf(guild), id, by));

  const mute = () => saveChannelSettings(channel, { muted: !isMuted, mute_config: null });
  return (
    <Menu
      label={words.menuOf(channel.name ?? "")}
      at={at}
      onClose={onClose}
      items={[
        !isCategory && { label: words.read, icon: "check", run: () => attempt(words.notRead, () => markRead([id])) },
        { label: isMuted ? words.unmute : words.mute, icon: "bellOff", run: () => attempt(words.notKept, mute) },
        ...offered,
        "line",
        !isCategory &&
          Boolean(rights & Permission.createInvites) && {
            label: words.invite,
            icon: "personAdd",
            run: () => show({ what: "invite", guild, channel: id }),
          },
        !isCategory && {
          label: words.copy,
          icon: "link",
          run: () => copy(location.origin + channelAddress(channel), words.copied),
        },
        "line",
        manages && {
          label: words.edit,
          icon: "settings",
          run: () => go(addressOf({ at: "guild-settings", guild, page: "channels", item: id })),
        },
        arranges && { label: words.up, icon: "up", shortcut: "Alt+↑", run: () => move(-1) },
        arranges && { label: words.down, icon: "down", shortcut: "Alt+↓", run: () => move(1) },
        "line",
        manages && {
          label: words.delete,
          icon: "delete",
          hard: true,
          run: () => open((close) => <DeleteChannel channel={channel} onClose={close} />),
        },
      ]}
    />
  );
}

function DeleteChannel({ channel, onClose }: { channel: Channel; onClose(): void }) {
  const words = useWords(channelWords);
  const remove = () => void attempt(words.notDeleted, () => deleteChannel(channel));
  return (
    <Ask title={words.deleteTitle(channel.name ?? "")} answer={words.delete} hard onAnswer={remove} onClose={onClose}>
      <p>{channel.type === ChannelType.category ? words.deleteCategoryText : words.deleteText}</p>
    </Ask>
  );
}
