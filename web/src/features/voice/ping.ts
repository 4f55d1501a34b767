import { Cell } from "../../core/reactive";

/** The round trip of the call's media to the server, in milliseconds. */
export const ping = new Cell<number | undefined>(undefined);
