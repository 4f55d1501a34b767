let segmenter: Intl.Segmenter | undefined;

/** Splits a text into grapheme clusters. The segmenter is created on first use, because loading its rules slows the start. */
export function* graphemes(text: string): Generator<string> {
  segmenter ??= new Intl.Segmenter();
  for (const { segment } of segmenter.segment(text)) yield segment;
}
