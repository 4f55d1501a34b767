import type { Id } from "../../core/model/types";
import { Cell } from "../../core/reactive";

/** A watched stream that stands still (voice op 107). */
export interface Interruption {
  readonly user_id: Id;
  readonly reason: "bandwidth" | "key_frame";
}

export const interruptions = new Cell<readonly Interruption[]>([]);
