import { createContext, useContext } from "react";
import type { Id, Message } from "../../core/model/types";

/** The channel that messages stand in, and what they can ask of it. It stays the same object for as long as the channel is open. */
export interface Room {
  readonly channel: Id;
  readonly guild: Id | undefined;
  /** Shows a message of this channel, wherever it is. */
  jumpTo(message: Id): void;
  /** Opens the field in which a message is edited; without a message, closes it. `text`: what stands in it, if not the message's own. */
  edit(message: Message | undefined, text?: string): void;
  answer(message: Message): void;
  /** The person has marked something as unread: what is on the screen does not count as read now. */
  markUnread(message: Id): void;
}

const nothing = () => {};
const nowhere: Room = {
  channel: "",
  guild: undefined,
  jumpTo: nothing,
  edit: nothing,
  answer: nothing,
  markUnread: nothing,
};

export const RoomContext = createContext<Room>(nowhere);
export const useRoom = (): Room => useContext(RoomContext);
