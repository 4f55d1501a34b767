let segmenter: Intl.Segmenter | undefined;

/** A text's characters as people count them. The segmenter is made on first use, because loading its rules slows the start. */
export function* characters(text: string): Generator<string> {
  segmenter ??= new Intl.Segmenter();
  for (const { segment } of segmenter.segment(text)) yield segment;
}
