import type { Channel } from "../../core/model/types";
import { Face, Picture } from "../../ui/avatar";
/** The picture of a group, or else the face of its first member, before a second one. */
export function Group({ channel }: { channel: Channel }) {
  const [first, second] = channel.recipients ?? [];
  if (channel.icon)
    return (
      <span className="face little">
        <Picture url={`/channel-icons/${channel.id}/${channel.icon}.webp?size=64`} />
      </span>
    );
  return (
    <span className="group-face" aria-hidden="true">
      {second && <Face user={second} size="tiny" />}
      {first && <Face user={first} size="tiny" />}
    </span>
  );
}
