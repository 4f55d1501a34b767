import { folderStrings } from "strings/folder";
import { guildStrings } from "strings/guild";
import { confirmedChange, markRead, saveGuildSettings } from "../../core/actions";
import { guildDeletion } from "../../core/deletions";
import { emit } from "../../core/event-bus";
import { getStrings } from "../../core/i18n/strings";
import { isGuest } from "../../core/model/guests";
import { Permission } from "../../core/model/permissions";
import type { Guild, Id } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { isMuteActive } from "../../core/store/muting";
import { askToConfirm } from "../../ui/confirm-button";
import { copyIdItem } from "../../ui/copy-id";
import { Menu } from "../../ui/menu";
import { rare } from "../../ui/menu-items";
import type { Placement } from "../../ui/placement";
import type { Anchor } from "../../ui/popover";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { useContributions } from "../slots/slots";
import { isFolder, takeOut } from "./arrange";
import { useStepItems } from "./folder-menu";
import { changeRail } from "./order";

/** Whoever has one of these finds something in the community's settings. */
const settings =
  Permission.manageGuild |
  Permission.manageRoles |
  Permission.manageChannels |
  Permission.createEmoji |
  Permission.manageEmoji |
  Permission.viewAuditLog |
  Permission.kickMembers |
  Permission.banMembers;

interface GuildMenuProps {
  id: Id;
  at: Anchor;
  side?: Placement;
  onClose(): void;
}

/** The menu of a community as a whole. */
export function GuildMenu({ id, at, side = "beside", onClose }: GuildMenuProps) {
  const t = useStrings(guildStrings);
  const folder = useStrings(folderStrings);
  const guild = useValue(() => client.store.guilds.get(id), [id]);
  const permissions = useValue(() => client.store.permissions({ guild: id }), [id]);
  const isMuted = useValue(() => isMuteActive(client.store.guildSettings.get(id)), [id]);
  const isOwner = useValue(() => client.store.me.get()?.id === guild?.owner_id, [guild?.owner_id]);
  const isInFolder = useValue(
    () => client.store.guildFolders.get().some((entry) => isFolder(entry) && entry.guild_ids.includes(id)),
    [id],
  );
  const asGuest = useValue(() => isGuest(client.store.members(id).get(client.store.me.get()?.id ?? "")), [id]);
  const steps = useStepItems(id);
  const contributed = useContributions("guild-menu", { guild: id });
  const pages = useContributions("guild-settings", { guild: id, item: undefined });
  if (!guild) return null;

  const manages = (any: bigint) => Boolean(permissions & any);
  const read = () => markRead(client.store.channelsOf(id).map((channel) => channel.id));
  return (
    <Menu
      label={guild.name}
      at={at}
      side={side}
      onClose={onClose}
      items={[
        manages(Permission.createInvites) &&
          !asGuest && {
            label: t.invite,
            icon: "personAdd",
            run: () => showOverlay({ type: "invite", guild: id }),
          },
        (manages(settings) || pages.length > 0) && {
          label: t.settings,
          icon: "settings",
          run: () => navigate(routePath({ at: "guild-settings", guild: id })),
        },
        manages(Permission.manageChannels) && {
          label: t.newChannel,
          icon: "add",
          run: () => showOverlay({ type: "new-channel", guild: id }),
        },
        manages(Permission.manageChannels) && {
          label: t.newCategory,
          icon: "category",
          run: () => showOverlay({ type: "new-channel", guild: id, kind: "category" }),
        },
        "separator",
        { label: t.read, icon: "check", run: () => tryOrToast(t.notRead, read) },
        {
          label: isMuted ? t.unmute : t.mute,
          icon: "bellOff",
          run: () => tryOrToast(t.notMuted, () => saveGuildSettings(id, { muted: !isMuted, mute_config: null })),
        },
        ...contributed,
        "separator",
        ...rare(...steps),
        { label: folder.move, icon: "category", run: () => showOverlay({ type: "folder-choice", id, at }) },
        isInFolder && { label: folder.takeOut, icon: "close", run: () => changeRail((rail) => takeOut(rail, id)) },
        copyIdItem(id),
        "separator",
        !isOwner && { label: t.leave, icon: "leave", danger: true, run: () => leave(guild) },
      ]}
    />
  );
}

function leave(guild: Guild): void {
  const t = getStrings(guildStrings);
  const onConfirm = () =>
    tryOrToast(t.notLeft, async () => {
      emit("GUILD_LEAVING", guild.id);
      await confirmedChange(guildDeletion(guild.id), () => client.api.delete(`/users/@me/guilds/${guild.id}`));
    });
  askToConfirm(t.leaveText, { title: t.leaveTitle(guild.name), confirmLabel: t.leave, danger: true, onConfirm });
}
