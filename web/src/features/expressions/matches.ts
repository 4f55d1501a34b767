import { foldText } from "../../core/i18n/fold";

/** Whether a text contains every word of a search. */
export function matches(text: string, query: string): boolean {
  const folded = foldText(text);
  return foldText(query)
    .split(/\s+/)
    .every((word) => folded.includes(word));
}
