/** Times to choose from, in the device's time zone. All are milliseconds since 1970. */
export interface Preset {
  readonly name: "halfHour" | "hour" | "fourHours" | "tomorrow" | "monday";
  readonly time: number;
}

const minute = 60_000;
/** The server allows a day more. */
export const farthest = 365 * 24 * 60 * minute;

export function presets(now: number): Preset[] {
  // By the calendar, because not every day has 24 hours.
  const morning = (days: number) => {
    const date = new Date(now);
    return new Date(date.getFullYear(), date.getMonth(), date.getDate() + days, 9).getTime();
  };
  const untilMonday = (8 - new Date(now).getDay()) % 7 || (now < morning(0) ? 0 : 7);
  return [
    { name: "halfHour", time: now + 30 * minute },
    { name: "hour", time: now + 60 * minute },
    { name: "fourHours", time: now + 240 * minute },
    { name: "tomorrow", time: morning(1) },
    ...(untilMonday !== 1 ? [{ name: "monday", time: morning(untilMonday) } as const] : []),
  ];
}

/** The value of a `datetime-local` field. `Date.parse` reads it back. */
export function toField(time: number): string {
  return new Date(time - new Date(time).getTimezoneOffset() * minute).toISOString().slice(0, 16);
}
