import { Cell } from "../../core/reactive";
import { Table } from "../../core/store/table";

/** The person talks with their priority key. */
export const wantsPriority = new Cell(false);
/** The people to whom the server has granted that, by user id. */
export const prioritySpeakers = new Table<true>();
