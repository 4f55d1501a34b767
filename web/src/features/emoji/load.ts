import { Cell } from "../../core/reactive";
import type { Book } from "./emoji-index";

/** The names of all emoji, once they are loaded. */
export const book = new Cell<Book | undefined>(undefined);
let asked: Promise<Book> | undefined;

/** Loads the names when they are first needed; after a failure, anew. */
export function loadBook(): Promise<Book> {
  asked ??= import("./emoji-names").then(({ all: loaded }) => {
    book.set(loaded);
    return loaded;
  });
  asked.catch(() => {
    asked = undefined;
  });
  return asked;
}

export const hasEmojiName = (text: string): boolean => /:[\w+-]+:/.test(text);

let waiting: (() => void) | undefined;

/** Runs `send` once the emoji in a text can be looked up: `:joy:` and Enter may come before the names. A second Enter meanwhile counts once. */
export function withNames(text: string, send: () => void): void {
  if (book.get() || !hasEmojiName(text)) {
    waiting = undefined;
    send();
    return;
  }
  waiting = send;
  const run = () => waiting === send && send();
  loadBook().then(run, run);
}
