import { markRead } from "../../core/deeds";
import { ChannelType, type Id } from "../../core/model/types";
import { addressOf, channelAddress } from "../../core/places";
import { client } from "../../core/start";
import { address, go } from "../../ui/address";
import type { Anchor } from "../../ui/float";
import { Menu } from "../../ui/menu";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { useWords } from "../../ui/words";
import { nameOf } from "./people";
import { directWords } from "./words";

/** The menu of a conversation. */
export function ConversationMenu({ id, at, onClose }: { id: Id; at: Anchor; onClose(): void }) {
  const words = useWords(directWords);
  const channel = useValue(() => client.store.channels.get(id), [id]);
  if (!channel) return null;
  const peer = channel.type === ChannelType.direct ? channel.recipients?.[0] : undefined;
  const close = async () => {
    if (address.get().startsWith(channelAddress(channel))) go(addressOf({ at: "channel", guild: null }));
    await client.api.delete(`/channels/${channel.id}`);
    client.foresee("CHANNEL_DELETE", channel);
  };
  return (
    <Menu
      label={words.menuOf(nameOf(channel))}
      at={at}
      onClose={onClose}
      items={[
        { label: words.read, icon: "check", run: () => attempt(words.notRead, () => markRead([channel.id])) },
        peer && {
          label: words.profile,
          icon: "person",
          run: () => go(addressOf({ at: "person", user: peer.id })),
        },
        "line",
        { label: words.close, icon: "close", run: () => attempt(words.notClosed, close) },
      ]}
    />
  );
}
