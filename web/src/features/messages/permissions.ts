import { Permission } from "../../core/model/permissions";
import { ChannelType, type Id, type Message, MessageType } from "../../core/model/types";
import { client } from "../../core/start";
import { useValue } from "../../ui/value";

/** Whether somebody has said it: the other messages tell what was done in the channel. */
export function isSpoken({ type }: Message): boolean {
  return type === MessageType.plain || type === MessageType.reply || (type >= 20 && type !== MessageType.pollResult);
}

/** Whether a message can be forwarded, and edited by its author. A poll cannot: its votes belong to its question. */
export function isText(message: Message): boolean {
  return isSpoken(message) && !("poll" in message);
}

/** The person's rights in a channel. */
export interface Rights {
  readonly write: boolean;
  readonly react: boolean;
  readonly manage: boolean;
  readonly pin: boolean;
}

function rightsIn(channel: Id): Rights {
  const bits = client.store.permissions({ channel });
  const isDirect = [ChannelType.direct, ChannelType.group].some(
    (type) => type === client.store.channels.get(channel)?.type,
  );
  const has = (bit: bigint) => (bits & bit) !== 0n;
  return {
    write: has(Permission.sendMessages),
    react: has(Permission.addReactions),
    manage: has(Permission.manageMessages),
    pin: isDirect || has(Permission.pinMessages) || has(Permission.manageMessages),
  };
}

export function useRights(channel: Id): Rights {
  const bits = useValue(() => {
    const { write, react, manage, pin } = rightsIn(channel);
    return [write, react, manage, pin];
  }, [channel]);
  const [write = false, react = false, manage = false, pin = false] = bits;
  return { write, react, manage, pin };
}
