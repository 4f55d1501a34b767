import { guildWords } from "words/guild";
import { markRead, saveGuildSettings } from "../../core/actions";
import { Permission } from "../../core/model/permissions";
import type { Guild, Id } from "../../core/model/types";
import { show } from "../../core/overlays";
import { addressOf } from "../../core/routes";
import { client } from "../../core/start";
import { isMuting } from "../../core/store/muting";
import { Ask } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Menu } from "../../ui/menu";
import type { Side } from "../../ui/placement";
import type { Anchor } from "../../ui/popover";
import { go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { useOffered } from "../slots/slots";
import { stepped } from "./order";

/** Whoever has one of these finds something in the community's settings. */
const settings =
  Permission.manageGuild |
  Permission.manageRoles |
  Permission.manageChannels |
  Permission.manageEmoji |
  Permission.viewAuditLog |
  Permission.kickMembers |
  Permission.banMembers;

interface GuildMenuProps {
  id: Id;
  at: Anchor;
  side?: Side;
  onClose(): void;
}

/** The menu of a community as a whole. */
export function GuildMenu({ id, at, side = "beside", onClose }: GuildMenuProps) {
  const words = useWords(guildWords);
  const guild = useValue(() => client.store.guilds.get(id), [id]);
  const rights = useValue(() => client.store.permissions({ guild: id }), [id]);
  const isMuted = useValue(() => isMuting(client.store.guildSettings.get(id)), [id]);
  const isOwner = useValue(() => client.store.me.get()?.id === guild?.owner_id, [guild?.owner_id]);
  const order = useValue(() => client.store.guildOrder.get(), []);
  const offered = useOffered("guild-menu", { guild: id });
  const pages = useOffered("guild-settings", { guild: id, item: undefined });
  if (!guild) return null;
  const [up, down] = [stepped(order, id, -1), stepped(order, id, 1)];

  const manages = (any: bigint) => Boolean(rights & any);
  const read = () =>
    markRead(
      client.store
        .channelsOf(id)
        .flatMap((one) => [one, ...client.store.followedThreads(one.id)])
        .map((channel) => channel.id),
    );
  return (
    <Menu
      label={guild.name}
      at={at}
      side={side}
      onClose={onClose}
      items={[
        manages(Permission.createInvites) && {
          label: words.invite,
          icon: "personAdd",
          run: () => show({ what: "invite", guild: id }),
        },
        (manages(settings) || pages.length > 0) && {
          label: words.settings,
          icon: "settings",
          run: () => go(addressOf({ at: "guild-settings", guild: id })),
        },
        manages(Permission.manageChannels) && {
          label: words.newChannel,
          icon: "add",
          run: () => show({ what: "new-channel", guild: id }),
        },
        manages(Permission.manageChannels) && {
          label: words.newCategory,
          icon: "category",
          run: () => show({ what: "new-channel", guild: id, kind: "category" }),
        },
        "line",
        { label: words.read, icon: "check", run: () => attempt(words.notRead, read) },
        {
          label: isMuted ? words.unmute : words.mute,
          icon: "bellOff",
          run: () => attempt(words.notMuted, () => saveGuildSettings(id, { muted: !isMuted, mute_config: null })),
        },
        ...offered,
        "line",
        up && { label: words.up, icon: "up", shortcut: "Alt+↑", run: up },
        down && { label: words.down, icon: "down", shortcut: "Alt+↓", run: down },
        "line",
        !isOwner && { label: words.leave, icon: "leave", hard: true, run: () => leave(guild) },
      ]}
    />
  );
}

function leave(guild: Guild): void {
  open((close) => <LeaveGuild guild={guild} onClose={close} />);
}

function LeaveGuild({ guild, onClose }: { guild: Guild; onClose(): void }) {
  const words = useWords(guildWords);
  const leaveNow = () =>
    attempt(words.notLeft, async () => {
      await client.api.delete(`/users/@me/guilds/${guild.id}`);
      client.foresee("GUILD_DELETE", { id: guild.id });
    });
  return (
    <Ask title={words.leaveTitle(guild.name)} answer={words.leave} hard onAnswer={leaveNow} onClose={onClose}>
      <p>{words.leaveText}</p>
    </Ask>
  );
}
