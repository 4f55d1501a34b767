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
  switch (active?.type) {
    case "guild-menu":
      return <GuildMenu {...active} onClose={hideOverlay} />;
    case "folder-menu":
      return <FolderMenu {...active} onClose={hideOverlay} />;
    case "folder-choice":
      return <FolderChoice {...active} onClose={hideOverlay} />;
    case "channel-menu":
      if (isPost(client.store.channels.peek(active.id))) return <PostMenu {...active} onClose={hideOverlay} />;
      if (isThread(client.store.channels.peek(active.id))) return <ThreadMenu {...active} onClose={hideOverlay} />;
      return <ChannelMenu {...active} onClose={hideOverlay} />;
    case "conversation-menu":
      return <ConversationMenu {...active} onClose={hideOverlay} />;
    case "new-guild":
      return <NewGuild {...active} onClose={hideOverlay} />;
    case "new-channel":
      return <NewChannel {...active} onClose={hideOverlay} />;
    case "invite":
      return <InvitePeople {...active} onClose={hideOverlay} />;
    case "person":
      return (
        <UserCard
          {...active}
          key={active.user}
          tools={active.guild && <ModerationMenu guild={active.guild} user={active.user} />}
          onClose={hideOverlay}
        />
      );
    case "person-menu":
      return <UserMenuOverlay {...active} key={active.user} />;
    case "topic":
      return <Topic {...active} onClose={hideOverlay} />;
    case "forward":
      return <Forward {...active} onClose={hideOverlay} />;
    case "status":
      return <StatusDialog onClose={hideOverlay} />;
    case "jump":
      return <QuickSwitcher onClose={hideOverlay} />;
    case "keys":
      return <ShortcutsDialog onClose={hideOverlay} />;
    default:
      return null;
  }
}

function UserMenuOverlay({ user, guild, at }: Extract<Overlay, { user: string }>) {
  return <UserMenu user={user} guild={guild} at={at} tools={useMemberItems(guild ?? "", user)} onClose={hideOverlay} />;
}
