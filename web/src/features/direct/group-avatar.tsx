import type { Channel } from "../../core/model/types";
import { Avatar, OptionalImage } from "../../ui/avatar";
/** A group's icon, or else the avatars of its first two members. */
export function GroupAvatar({ channel }: { channel: Channel }) {
  const [first, second] = channel.recipients ?? [];
  if (channel.icon)
    return (
      <span className="face little">
        <OptionalImage url={`/channel-icons/${channel.id}/${channel.icon}.webp?size=64`} />
      </span>
    );
  return (
    <span className="group-face" aria-hidden="true">
      {second && <Avatar user={second} size="tiny" />}
      {first && <Avatar user={first} size="tiny" />}
    </span>
  );
}
