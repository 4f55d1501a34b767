import { now } from "../i18n/times";
import type { NoticeChoice } from "../model/types";

/** Whether a mute is in force. A view that reads it is drawn again within 30 seconds of its end. */
export function isMuting(choice: NoticeChoice | undefined): boolean {
  const end = choice?.mute_config?.end_time;
  return choice?.muted === true && (!end || Date.parse(end) > now.get());
}
