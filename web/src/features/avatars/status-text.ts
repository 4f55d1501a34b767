import { activityStrings } from "strings/activity";
import { getStrings } from "../../core/i18n/strings";
import type { Presence } from "../../core/model/types";

/** The line below a name: the custom status and the activity, such as "Playing chess". */
export function statusText(presence: Presence | undefined): string {
  const t = getStrings(activityStrings);
  const { text, activity } = presence ?? {};
  const verbs: Record<number, typeof t.playing> = { 1: t.streaming, 2: t.listening, 3: t.watching, 5: t.competing };
  return [text, activity && (verbs[activity.type] ?? t.playing)(activity.name)].filter(Boolean).join(" · ");
}
