import { Permission } from "../../core/model/permissions";
import { ChannelType, type Id, type Message, MessageType } from "../../core/model/types";
import { client } from "../../core/start";
import { useValue } from "../../ui/value";

/** Whether a user wrote the message, as opposed to a system message. */
export function isUserMessage({ type }: Message): boolean {
  return type === MessageType.plain || type === MessageType.reply || (type >= 20 && type !== MessageType.pollResult);
}

/** Whether a message can be forwarded, and edited by its author. A poll cannot: its votes belong to its question. */
export function isText(message: Message): boolean {
  return isUserMessage(message) && !("poll" in message);
}

export interface MessagePermissions {
  readonly write: boolean;
  readonly react: boolean;
  readonly manage: boolean;
  readonly pin: boolean;
}

function permissionsIn(channel: Id): MessagePermissions {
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

export function useMessagePermissions(channel: Id): MessagePermissions {
  const bits = useValue(() => {
    const { write, react, manage, pin } = permissionsIn(channel);
    return [write, react, manage, pin];
  }, [channel]);
  const [write = false, react = false, manage = false, pin = false] = bits;
  return { write, react, manage, pin };
}
