import { serverNow } from "../clock";
import type { Id, Settings } from "../model/types";

/** The last zone's formatter, because making one is slow. */
let clock: [zone: string, format: Intl.DateTimeFormat] | undefined;

/** Whether quiet hours hold back what comes from somebody, or from nobody. They go by what the chosen zone's clocks show, as on the server. */
export function isQuiet({ quiet_hours: hours }: Settings, from: Id = "", time = serverNow()): boolean {
  if (!hours || hours.allowed_user_ids?.includes(from)) return false;
  const { start, end, time_zone: timeZone } = hours;
  try {
    if (clock?.[0] !== timeZone) clock = [timeZone, new Intl.DateTimeFormat("en-GB", { timeZone, timeStyle: "short" })];
  } catch {
    // The zone was chosen in a newer browser.
    return false;
  }
  const now = clock[1].format(time);
  return start < end ? now >= start && now < end : now >= start || now < end;
}
