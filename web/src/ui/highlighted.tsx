/** Highlights the part of a catalogue string between `<b>` and `</b>`. */
export function Highlighted({ text }: { text: string }) {
  const [, before = text, marked, after] = /^(.*)<b>(.*)<\/b>(.*)$/.exec(text) ?? [];
  return (
    <>
      {before}
      <span className="stroke">{marked}</span>
      {after}
    </>
  );
}
