export type Expiry = "never" | "inMinutes" | "inHour" | "inHours" | "tonight";

export const expiries: readonly Expiry[] = ["never", "inMinutes", "inHour", "inHours", "tonight"];

/** The moment (milliseconds since 1970); null when the person changes it. */
export function expiryTime(expiry: Expiry, now: number): number | null {
  const minutes = { inMinutes: 30, inHour: 60, inHours: 240 };
  if (expiry === "never") return null;
  if (expiry === "tonight") return new Date(now).setHours(24, 0, 0, 0);
  return now + minutes[expiry] * 60_000;
}
