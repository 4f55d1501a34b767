import { now } from "../i18n/times";
import type { NotificationSettings } from "../model/types";

/** A component that calls it re-renders within 30 seconds of the mute's end. */
export function isMuteActive(settings: NotificationSettings | undefined): boolean {
  const end = settings?.mute_config?.end_time;
  return settings?.muted === true && (!end || Date.parse(end) > now.get());
}
