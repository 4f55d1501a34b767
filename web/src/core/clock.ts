/** Milliseconds by which the server's clock is ahead of this device's. */
let offset = 0;

/** The time by the server's clock, to about a second. Times from the server are compared with it: a device's clock may be minutes off. */
export const serverNow = (): number => Date.now() + offset;

/** The offset nearest to `known` that agrees with a response dated `date` (whole seconds), asked for and received at these local times. */
export function offsetAfter(known: number, date: number, asked: number, received: number): number {
  return Number.isNaN(date) ? known : Math.min(Math.max(known, date - received), date + 1000 - asked);
}

/** Learns from the `Date` header of a response that has just come. */
export function learnTime(header: string | null, asked: number): void {
  offset = offsetAfter(offset, Date.parse(header ?? ""), asked, Date.now());
}
