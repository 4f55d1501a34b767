/** Removes case and diacritics, for searching and sorting. */
export const foldText = (text: string): string => text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();

/** Returns a test of whether some texts together hold every word of a query. */
export function matcher(query: string): (...texts: readonly (string | null | undefined)[]) => boolean {
  const words = foldText(query).match(/[^\s@#]+/g);
  if (!words) return () => true;
  return (...texts) => {
    const text = foldText(texts.join(" "));
    return words.every((word) => text.includes(word));
  };
}
