import { isAfter } from "../../core/model/ids";
import { ChannelType, type Id, type Message, type Receipt } from "../../core/model/types";
import { client } from "../../core/start";

/** Up to which message each of the others has read a conversation: only at one's own messages does it tell something. To be read in a view. */
export function receiptsAt(channel: Id, messages: readonly Message[]): ReadonlyMap<Id, readonly Receipt[]> {
  const found = new Map<Id, Receipt[]>();
  const type = client.store.channels.get(channel)?.type;
  if (type !== ChannelType.direct && type !== ChannelType.group) return found;
  const me = client.store.me.get()?.id;
  for (const receipt of client.store.receipts(channel).values()) {
    const last = messages.findLast(({ id }) => !isAfter(id, receipt.message_id));
    if (last?.author.id === me && last) found.set(last.id, [...(found.get(last.id) ?? []), receipt]);
  }
  return found;
}
