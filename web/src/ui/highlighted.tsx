/** A text of the catalogue whose part between `<b>` and `</b>` gets the marker's stroke. */
export function Stroked({ text }: { text: string }) {
  const [, before = text, marked, after] = /^(.*)<b>(.*)<\/b>(.*)$/.exec(text) ?? [];
  return (
    <>
      {before}
      <span className="stroke">{marked}</span>
      {after}
    </>
  );
}
