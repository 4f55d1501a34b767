import { Permission } from "../../core/model/permissions";
import { ChannelType, type Id, isUserMessage, type Message, voiceFlag } from "../../core/model/types";
import { client } from "../../core/start";
import { useValue } from "../../ui/value";

/** Whether a message can be forwarded. A poll cannot: its votes belong to its question. */
export function isText(message: Message): boolean {
  return isUserMessage(message) && !("poll" in message);
}

/** Whether its author can edit a message. */
export function isEditable(message: Message): boolean {
  return isText(message) && !(message.flags & voiceFlag);
}

export function useMessagePermissions(channel: Id) {
  const bits = useValue(() => client.store.permissions({ channel }), [channel]);
  const type = useValue(() => client.store.channels.get(channel)?.type, [channel]);
  const has = (any: bigint) => (bits & any) !== 0n;
  return {
    write: has(Permission.sendMessages),
    react: has(Permission.addReactions),
    manage: has(Permission.manageMessages),
    pin:
      type === ChannelType.direct ||
      type === ChannelType.group ||
      has(Permission.pinMessages | Permission.manageMessages),
  };
}
