import { directWords } from "words/direct";
import { groupWords } from "words/group";
import { markRead } from "../../core/actions";
import { ChannelType, type Id } from "../../core/model/types";
import { addressOf, channelAddress } from "../../core/routes";
import { client } from "../../core/start";
import { Ask } from "../../ui/dialog";
import { open } from "../../ui/dialog-host";
import { Menu } from "../../ui/menu";
import type { Anchor } from "../../ui/popover";
import { address, go } from "../../ui/router";
import { useWords } from "../../ui/strings";
import { attempt } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { useOffered } from "../slots/slots";
import { groupItems } from "./tools";

/** The menu of a conversation. */
export function ConversationMenu({ id, at, onClose }: { id: Id; at: Anchor; onClose(): void }) {
  const words = useWords(directWords);
  const channel = useValue(() => client.store.channels.get(id), [id]);
  const { leave, leaveHint } = useWords(groupWords);
  const offered = useOffered("channel-menu", { channel: id, guild: undefined });
  if (!channel) return null;
  const peer = channel.type === ChannelType.direct ? channel.recipients?.[0] : undefined;
  const isGroup = channel.type === ChannelType.group;
  const close = async () => {
    if (address.get().startsWith(channelAddress(channel))) go(addressOf({ at: "channel", guild: null }));
    const place = isGroup ? `/recipients/${client.store.me.get()?.id}` : "";
    await client.api.delete(`/channels/${channel.id}${place}`);
    client.foresee("CHANNEL_DELETE", channel);
  };
  return (
    <Menu
      label={words.menuOf(client.store.titleOf(channel))}
      at={at}
      onClose={onClose}
      items={[
        { label: words.read, icon: "check", run: () => attempt(words.notRead, () => markRead([channel.id])) },
        peer && {
          label: words.profile,
          icon: "person",
          run: () => go(addressOf({ at: "person", user: peer.id })),
        },
        ...(isGroup ? groupItems(channel) : []),
        ...offered,
        "line",
        isGroup
          ? {
              label: leave,
              icon: "leave",
              hard: true,
              run: () =>
                open((done) => (
                  <Ask
                    title={`${leave}?`}
                    answer={leave}
                    hard
                    onAnswer={() => attempt(words.notClosed, close)}
                    onClose={done}
                  >
                    <p>{leaveHint}</p>
                  </Ask>
                )),
            }
          : { label: words.close, icon: "close", run: () => attempt(words.notClosed, close) },
      ]}
    />
  );
}
