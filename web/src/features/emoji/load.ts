import { Cell } from "../../core/reactive";
import type { EmojiIndex } from "./emoji-index";

/** The names of all emoji, once they are loaded. */
export const emojiIndex = new Cell<EmojiIndex | undefined>(undefined);
let loading: Promise<EmojiIndex> | undefined;

/** Loads the index on first use, and again after a failure. */
export function loadEmojiIndex(): Promise<EmojiIndex> {
  loading ??= import("./emoji-names").then(({ all: loaded }) => {
    emojiIndex.set(loaded);
    return loaded;
  });
  loading.catch(() => {
    loading = undefined;
  });
  return loading;
}

export const hasEmojiName = (text: string): boolean => /:[\w+-]+:/.test(text);

let waiting: (() => void) | undefined;

/** Runs `send` once the emoji in a text can be looked up: `:joy:` and Enter may come before the names. A second Enter meanwhile counts once. */
export function whenEmojiLoaded(text: string, send: () => void): void {
  if (emojiIndex.get() || !hasEmojiName(text)) {
    waiting = undefined;
    send();
    return;
  }
  waiting = send;
  const run = () => waiting === send && send();
  loadEmojiIndex().then(run, run);
}
