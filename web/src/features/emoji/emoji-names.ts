import lines from "emoji-names";
import { EmojiIndex } from "./emoji-index";

/** Every emoji of Unicode. `loadEmojiIndex` loads this file. */
export const all = new EmojiIndex(lines);
