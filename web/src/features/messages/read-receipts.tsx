import { messageStrings } from "strings/message";
import { daysBetween, formatDateTime, formatTime, now } from "../../core/i18n/times";
import { isAfter } from "../../core/model/ids";
import { ChannelType, type Id, type Message, type Receipt } from "../../core/model/types";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";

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

export function ReadReceipts({ receipts }: { receipts: readonly Receipt[] }) {
  const t = useStrings(messageStrings);
  const people = useValue(() => receipts.flatMap(({ user_id: id }) => client.store.users.get(id) ?? []), [receipts]);
  const time = Math.max(...receipts.map(({ timestamp }) => Date.parse(timestamp)));
  const text = useValue(() => (daysBetween(time, now.get()) === 0 ? formatTime(time) : formatDateTime(time)), [time]);
  return (
    <p className="seen">
      {people.map((user) => (
        <Avatar key={user.id} user={user} size="tiny" />
      ))}
      <span>{people.length > 1 ? t.seenBy(people.map(({ id }) => client.store.nameOf(id))) : t.seen(text)}</span>
    </p>
  );
}
