import { compareIds, isAfter } from "../model/ids";
import type { Id, Message } from "../model/types";
import { Table } from "../store/table";
import type { Block } from "./block";

const maxPerChannel = 50;

/** Whether only this person sees the message. */
export function isEphemeral({ flags = 0 }: { flags?: number }): boolean {
  return (flags & 64) !== 0;
}

/** Bots' answers for this person alone, by channel. They are in no log and no page of history, and last as long as the tab. */
export class Ephemeral extends Table<readonly Message[]> {
  handleEvent(t: string, d: Message): void {
    if (t === "MESSAGE_CREATE" && isEphemeral(d)) {
      this.put(
        d.channel_id,
        [...(this.peek(d.channel_id) ?? []).filter(({ id }) => id !== d.id), d].slice(-maxPerChannel),
      );
    } else if (t === "MESSAGE_UPDATE") {
      this.update(d.channel_id, (all) => all.map((one) => (one.id === d.id ? d : one)));
    } else if (t === "MESSAGE_DELETE") {
      this.update(d.channel_id, (all) => all.filter(({ id }) => id !== d.id));
    }
  }

  /** Returns the block's messages with the ephemeral ones from the same period. */
  mergeInto(channel: Id, { messages, hasOlder, hasNewer }: Block): readonly Message[] {
    const within = this.get(channel)?.filter(
      ({ id }) => (!hasOlder || isAfter(id, messages[0]?.id)) && !(hasNewer && isAfter(id, messages.at(-1)?.id)),
    );
    return within?.length ? [...messages, ...within].sort((a, b) => compareIds(a.id, b.id)) : messages;
  }
}
