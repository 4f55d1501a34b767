/** Well below the shortest inactive timeout, which is a minute. */
const intervalMs = 15_000;
const events = ["pointerdown", "keydown", "wheel"];

/** Calls `report` now and then while the person uses the page, which keeps them out of the AFK channel. Returns a function that stops. */
export function onActivity(report: () => void): () => void {
  const stop = new AbortController();
  let last = -Infinity;
  const note = ({ timeStamp }: Event) => {
    if (timeStamp - last < intervalMs) return;
    last = timeStamp;
    report();
  };
  for (const type of events) addEventListener(type, note, { capture: true, passive: true, signal: stop.signal });
  return () => stop.abort();
}
