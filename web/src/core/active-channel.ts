import type { Id } from "./model/types";
import { Cell } from "./reactive";

/** While a thread is open beside its channel: the one of the two that was used last. */
export const activeChannel = new Cell<Id | undefined>(undefined);

/** Whether typing, pasting and shortcuts are meant for this open channel. */
export const isActiveChannel = (channel: Id): boolean => (activeChannel.get() ?? channel) === channel;
