import type { Id, User } from "../../../core/model/types";
import type { Counts, Outcome } from "../../../core/model/undo";
import type { Change } from "../safety/audit-text";

/** A person's entries since a time in milliseconds since 1970, up to the entry `until`. */
export interface UserSelection {
  user: Id;
  since: number;
  until?: Id;
}

export type Selection = UserSelection | { entry: Id };

export interface Remark {
  type: string;
  count?: number;
  permissions?: string;
  role_ids?: Id[];
  channel_ids?: Id[];
}

/** Everything that the selected entries did to one thing (docs/api/undo.md). */
export interface Item {
  type: string;
  target_id: Id | null;
  name: string | null;
  action: string;
  outcome: Outcome;
  count: number;
  action_type?: number;
  changes?: Change[];
  skipped: { key: string; reason: string; id?: Id }[];
  remarks: Remark[];
  error?: { code: number; message: string };
}

/** Some of the items. `total` and `counts` are those of all. */
export interface Page {
  total: number;
  counts: Counts;
  items: Item[];
  users: User[];
}
