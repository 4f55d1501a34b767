import { createContext, useContext } from "react";
import type { Id, Message } from "../../core/model/types";

/** The open channel and its actions. The object is stable while the channel is open. */
export interface ChannelContextValue {
  readonly channel: Id;
  readonly guild: Id | undefined;
  /** Shows a message of this channel, wherever it is. */
  jumpTo(message: Id): void;
  /** Opens the field in which a message is edited; without a message, closes it. `text`: what stands in it, if not the message's own. */
  edit(message: Message | undefined, text?: string): void;
  reply(message: Message): void;
  /** Opens the emoji picker at an element, or closes the one that is open there. */
  react(message: Message, at: Element): void;
  /** The person has marked something as unread: what is on the screen does not count as read now. */
  markUnread(message: Id): void;
}

const noop = () => {};
const defaultValue: ChannelContextValue = {
  channel: "",
  guild: undefined,
  jumpTo: noop,
  edit: noop,
  reply: noop,
  react: noop,
  markUnread: noop,
};

export const ChannelContext = createContext<ChannelContextValue>(defaultValue);
export const useChannelContext = (): ChannelContextValue => useContext(ChannelContext);
