import { noticeStrings } from "strings/notice";
import { reminderEntryStrings } from "strings/reminderEntry";
import { hasReturned } from "../../core/channel-return";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { isQuiet } from "../../core/notifications/quiet-hours";
import { listVersions } from "../../core/query/lists";
import { declareQuery } from "../../core/query/query";
import { versioned } from "../../core/query/versioned";
import { type Reminder, reminderNotification, reminderPath, reminderTag } from "../../core/reminders";
import { client } from "../../core/start";
import { navigate } from "../../ui/router";
import { toast } from "../../ui/toast";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";

/** Whether due reminders may have been hidden since the page loaded. */
let mayHaveHidden = false;
// The server leaves out reminders of what is no longer readable, and sends no event for that.
function mayHide(_event: unknown, _args: unknown, due: readonly Reminder[] | undefined): boolean {
  mayHaveHidden ||= Boolean(due?.length);
  return Boolean(due?.length);
}
// Most people have no reminders, and they all get the event at once.
const mayReveal = () => mayHaveHidden || listVersions.get()?.reminders !== "";

const changes = {
  events: ["REMINDER_CREATE", "REMINDER_DELETE", "SAVED_MESSAGE_CREATE", "SAVED_MESSAGE_DELETE"],
  writes: ["/users/@me/reminders", "/users/@me/saved-messages"],
  isThrottled: true,
} as const;

export const dueQuery = versioned(
  "reminders",
  declareQuery("/users/@me/reminders", {
    ...changes,
    eventsIf: {
      GUILD_DELETE: mayHide,
      CHANNEL_DELETE: mayHide,
      THREAD_DELETE: mayHide,
      RELATIONSHIP_ADD: mayHide,
      CHANNEL_CREATE: (channel) => hasReturned(channel) && mayReveal(),
      THREAD_CREATE: (thread) => !thread.newly_created && mayReveal(),
    },
  })(),
  () => [],
);
export const upcomingQuery = declareQuery("/users/@me/reminders", changes)({ upcoming: true });

export const dueCount = () => dueQuery.read().data?.length ?? 0;

/** Its text in one line, with names for mentions. */
export function textOfReminder({ type, text, guild_id, channel_id }: Reminder, maxLength?: number): string {
  if (type === "message" && client.store.mayBeAgeGated(channel_id ?? "", guild_id))
    return getStrings(noticeStrings).ageRestricted;
  return excerpt(text, namesIn(guild_id ?? undefined), maxLength);
}

let arrived = new Set<Id>();

/** Tells of a reminder that has just fired. Those that fire together share one request. */
export function announce(id: Id): void {
  arrived.add(id);
  if (arrived.size > 1) return;
  setTimeout(async () => {
    const ids = arrived;
    arrived = new Set();
    // The inbox shows them in any case.
    const all = await client.api.get("/users/@me/reminders").catch(() => []);
    for (const reminder of all) if (ids.has(reminder.id)) show(reminder);
  }, 100);
}

function show(reminder: Reminder): void {
  if (client.store.settings.get().status === "dnd") return;
  const t = getStrings(reminderEntryStrings);
  const about = (reminder.type !== "event" && textOfReminder(reminder, 80)) || reminder.title;
  toast(`${t[reminder.type]}: ${about}`, { label: t.view, run: () => navigate(reminderPath(reminder)) });
  if (isQuiet(client.store.settings.get())) return;
  const { preferences, permission } = client.notifications;
  if (document.hasFocus() || !preferences.get().desktop || permission.get() !== "granted") return;
  withWorker((worker) =>
    worker.showNotification(...reminderNotification({ ...reminder, text: textOfReminder(reminder) })),
  );
}

/** Closes the notification of a reminder that was dismissed, perhaps on another device. */
export function withdraw(id: Id): void {
  withWorker(async (worker) => {
    for (const shown of await worker.getNotifications({ tag: reminderTag(id) })) shown.close();
  });
}

function withWorker(use: (worker: ServiceWorkerRegistration) => Promise<void>): void {
  const { serviceWorker } = navigator as { serviceWorker?: ServiceWorkerContainer };
  serviceWorker?.ready.then(use).catch(() => {});
}
