import { Cell } from "../reactive";

/** Whether this is a phone or a tablet, which stops a page soon after hiding it. */
export const isMobile = (): boolean => matchMedia("(hover: none) and (pointer: coarse)").matches;

/** Whether the browser and the server agree on a push subscription; undefined until both were asked. */
export const isPushOn = new Cell<boolean | undefined>(undefined);
