import type { Id } from "./types";

export type Outcome = "undone" | "unchanged" | "changed_since" | "impossible" | "failed";
export type Counts = Readonly<Partial<Record<Outcome, number>>>;

/** An undo of audit log entries that a guild's owner has started (docs/api/undo.md). */
export interface Undo {
  id: Id;
  guild_id: Id;
  entry_id: Id | null;
  user_id: Id | null;
  since: string | null;
  status: string;
  total: number;
  counts: Counts;
}
