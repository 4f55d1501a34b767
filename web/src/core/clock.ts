/** Milliseconds by which the server's clock is ahead of this device's. */
let offset = 0;

/** The time by the server's clock, to about a second. Times from the server are compared with it: a device's clock may be minutes off. */
export const serverNow = (): number => Date.now() + offset;

/** Returns the offset nearest to `known` that agrees with a response's `date` (whole seconds) and its local send and receive times. */
export function adjustOffset(known: number, date: number, sentAt: number, receivedAt: number): number {
  return Number.isNaN(date) ? known : Math.min(Math.max(known, date - receivedAt), date + 1000 - sentAt);
}

/** Updates the offset from the `Date` header of a response that has just arrived. */
export function syncClock(header: string | null, sentAt: number): void {
  offset = adjustOffset(offset, Date.parse(header ?? ""), sentAt, Date.now());
}
