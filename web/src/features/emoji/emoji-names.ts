import lines from "emoji-names";
import { Book } from "./emoji-index";

/** Every emoji of Unicode. `loadBook` loads this file. */
export const all = new Book(lines);
