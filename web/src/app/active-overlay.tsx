import { useCallback } from "react";
import { isPost, isThread } from "../core/model/types";
import { hideOverlay, type Overlay, overlay } from "../core/overlays";
import { client } from "../core/start";
import { ChannelMenu } from "../features/channels/menu";
import { NewChannel } from "../features/channels/new-channel";
import { Topic } from "../features/channels/topic";
import { ConversationMenu } from "../features/direct/menu";
import { PostMenu } from "../features/forums/post-menu";
import { FolderChoice, FolderMenu } from "../features/guilds/folder-menu";
import { GuildMenu } from "../features/guilds/menu";
import { NewGuild } from "../features/guilds/new-guild";
import { InvitePeople } from "../features/invites/invite-people";
import { Forward } from "../features/jump/forward";
import { QuickSwitcher } from "../features/jump/quick-switcher";
import { ShortcutsDialog } from "../features/jump/shortcut-list";
import { ModerationMenu, useMemberItems } from "../features/members/moderation";
import { UserCard } from "../features/profile/card";
import { UserMenu } from "../features/profile/relationship";
import { StatusDialog } from "../features/profile/status";
import { ThreadMenu } from "../features/threads/menu";
import { useValue } from "../ui/value";

/** Shows the overlay that a feature has asked for. */
export function ActiveOverlay() {
  const active = useValue(() => overlay.get(), []);
  // A dialog closes when its request ends, and another overlay may be open by then.
  const close = useCallback(() => {
    if (overlay.get() === active) hideOverlay();
  }, [active]);
  switch (active?.type) {
    case "guild-menu":
      return <GuildMenu {...active} onClose={close} />;
    case "folder-menu":
      return <FolderMenu {...active} onClose={close} />;
    case "folder-choice":
      return <FolderChoice {...active} onClose={close} />;
    case "channel-menu":
      if (isPost(client.store.channels.peek(active.id))) return <PostMenu {...active} onClose={close} />;
      if (isThread(client.store.channels.peek(active.id))) return <ThreadMenu {...active} onClose={close} />;
      return <ChannelMenu {...active} onClose={close} />;
    case "conversation-menu":
      return <ConversationMenu {...active} onClose={close} />;
    case "new-guild":
      return <NewGuild {...active} onClose={close} />;
    case "new-channel":
      return <NewChannel {...active} onClose={close} />;
    case "invite":
      return <InvitePeople {...active} onClose={close} />;
    case "person":
      return (
        <UserCard
          {...active}
          key={active.user}
          tools={active.guild && <ModerationMenu guild={active.guild} user={active.user} />}
          onClose={close}
        />
      );
    case "person-menu":
      return <UserMenuOverlay {...active} key={active.user} />;
    case "topic":
      return <Topic {...active} onClose={close} />;
    case "forward":
      return <Forward {...active} onClose={close} />;
    case "status":
      return <StatusDialog onClose={close} />;
    case "jump":
      return <QuickSwitcher onClose={close} />;
    case "keys":
      return <ShortcutsDialog onClose={close} />;
    default:
      return null;
  }
}

function UserMenuOverlay({ user, guild, at }: Extract<Overlay, { user: string }>) {
  return <UserMenu user={user} guild={guild} at={at} tools={useMemberItems(guild ?? "", user)} onClose={hideOverlay} />;
}
