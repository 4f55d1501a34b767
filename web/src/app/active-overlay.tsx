import { isThread } from "../core/model/types";
import { hide, type Overlay, overlay } from "../core/overlays";
import { client } from "../core/start";
import { ChannelMenu } from "../features/channels/menu";
import { NewChannel } from "../features/channels/new-channel";
import { Topic } from "../features/channels/topic";
import { ConversationMenu } from "../features/direct/menu";
import { GuildMenu } from "../features/guilds/menu";
import { NewGuild } from "../features/guilds/new-guild";
import { InvitePeople } from "../features/invites/invite-people";
import { Forward } from "../features/jump/forward";
import { Jump } from "../features/jump/quick-switcher";
import { Keys } from "../features/jump/shortcut-list";
import { MemberTools, useMemberItems } from "../features/members/moderation";
import { PersonCard } from "../features/profile/card";
import { PersonMenu } from "../features/profile/relationship";
import { StatusDialog } from "../features/profile/status";
import { ThreadMenu } from "../features/threads/menu";
import { useValue } from "../ui/value";

/** Shows the overlay that a feature has asked for. */
export function Wanted() {
  const wanted = useValue(() => overlay.get(), []);
  switch (wanted?.what) {
    case "guild-menu":
      return <GuildMenu {...wanted} onClose={hide} />;
    case "channel-menu":
      if (isThread(client.store.channels.peek(wanted.id))) return <ThreadMenu {...wanted} onClose={hide} />;
      return <ChannelMenu {...wanted} onClose={hide} />;
    case "conversation-menu":
      return <ConversationMenu {...wanted} onClose={hide} />;
    case "new-guild":
      return <NewGuild {...wanted} onClose={hide} />;
    case "new-channel":
      return <NewChannel {...wanted} onClose={hide} />;
    case "invite":
      return <InvitePeople {...wanted} onClose={hide} />;
    case "person":
      return (
        <PersonCard
          {...wanted}
          key={wanted.user}
          tools={wanted.guild && <MemberTools guild={wanted.guild} user={wanted.user} />}
          onClose={hide}
        />
      );
    case "person-menu":
      return <MenuOfPerson {...wanted} key={wanted.user} />;
    case "topic":
      return <Topic {...wanted} onClose={hide} />;
    case "forward":
      return <Forward {...wanted} onClose={hide} />;
    case "status":
      return <StatusDialog onClose={hide} />;
    case "jump":
      return <Jump onClose={hide} />;
    case "keys":
      return <Keys onClose={hide} />;
    default:
      return null;
  }
}

function MenuOfPerson({ user, guild, at }: Extract<Overlay, { user: string }>) {
  return <PersonMenu user={user} guild={guild} at={at} tools={useMemberItems(guild ?? "", user)} onClose={hide} />;
}
