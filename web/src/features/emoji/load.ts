import { Cell } from "../../core/reactive";
import type { Book } from "./book";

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
