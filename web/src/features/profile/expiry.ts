/** When a status ends by itself. */
export type End = "never" | "inMinutes" | "inHour" | "inHours" | "tonight";

export const ends: readonly End[] = ["never", "inMinutes", "inHour", "inHours", "tonight"];

/** The moment (milliseconds since 1970); null when the person changes it. */
export function endOf(end: End, now: number): number | null {
  const minutes = { inMinutes: 30, inHour: 60, inHours: 240 };
  if (end === "never") return null;
  if (end === "tonight") return new Date(now).setHours(24, 0, 0, 0);
  return now + minutes[end] * 60_000;
}
