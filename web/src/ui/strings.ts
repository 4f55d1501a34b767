import { useSyncExternalStore } from "react";
import { language, type Table, words } from "../core/i18n/strings";
import { storeOf } from "./value";

const [watch, get] = storeOf(language);

/** The feature's words in the person's language. */
export function useWords<W>(table: Table<W>): W {
  useSyncExternalStore(watch, get);
  return words(table);
}
