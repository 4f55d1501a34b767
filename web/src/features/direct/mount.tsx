import { directStrings } from "strings/direct";
import { type Channel, ChannelType } from "../../core/model/types";
import { showOverlay } from "../../core/overlays";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { isMuteActive } from "../../core/store/muting";
import { Avatar } from "../../ui/avatar";
import { Badge } from "../../ui/badge";
import { Link } from "../../ui/link";
import { contextMenu } from "../../ui/press";
import { useStrings } from "../../ui/strings";
import { tooltip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { mount } from "../slots/slots";
import { GroupAvatar } from "./group-avatar";
// It collects the messages that arrive before the list is first shown.
import "./last-message-loader";
import { isOlderOpen, LoadOlder } from "./older";

/** More would push the communities out of sight. The count on the link above covers all. */
const maxFaces = 5;

function unreadConversations(): readonly Channel[] {
  const { store } = client;
  return store
    .directChannels()
    .filter(
      (one) => store.unread({ channel: one.id }).mentions > 0 && !store.notificationSettings(one).some(isMuteActive),
    )
    .slice(0, maxFaces);
}

/** The faces of the conversations with unread messages, the latest first. */
function UnreadConversations() {
  const channels = useValue(unreadConversations, []);
  return (
    <ul className="rail-conversations">
      {channels.map((channel) => (
        <Face key={channel.id} channel={channel} />
      ))}
    </ul>
  );
}

function Face({ channel }: { channel: Channel }) {
  const t = useStrings(directStrings);
  const { id } = channel;
  const { mentions: count } = useValue(() => client.store.unread({ channel: id }), [id]);
  const name = useValue(() => client.store.titleOf(channel), [channel]);
  const peer = channel.type === ChannelType.direct ? channel.recipients?.[0] : undefined;
  const user = useValue(() => peer && client.store.displayUser(peer), [peer]);
  return (
    <li {...contextMenu((at) => showOverlay({ type: "conversation-menu", id, at }))}>
      <Link to={channelPath(channel)} className="guild unread" {...tooltip(t.unreadFrom({ name, count }))}>
        {user ? <Avatar user={user} /> : <GroupAvatar channel={channel} />}
        <Badge of={count} />
      </Link>
    </li>
  );
}

mount("rail", UnreadConversations, () => unreadConversations().length);
mount("over", LoadOlder, isOlderOpen);
