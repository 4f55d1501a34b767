import { useSyncExternalStore } from "react";
import { getStrings, language, type StringTable } from "../core/i18n/strings";
import { externalStore } from "./value";

const [subscribe, get] = externalStore(language);

export function useStrings<W>(table: StringTable<W>): W {
  useSyncExternalStore(subscribe, get);
  return getStrings(table);
}
