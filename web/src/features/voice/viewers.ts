import type { Id } from "../../core/model/types";
import { Table } from "../../core/store/table";

/** Who watches a stream (voice op 106). A large audience is only partly named. */
export interface Viewers {
  readonly user_id: Id;
  readonly count: number;
  readonly viewer_ids: readonly Id[];
}

/** By streamer. A row is current only while this page sends or watches that stream. */
export const viewers = new Table<Viewers>();
