import { noticeStrings } from "strings/notice";
import { reminderEntryStrings } from "strings/reminderEntry";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { listKey, listQuery } from "../../core/query/lists";
import { type Reminder, reminderNotification, reminderPath, reminderTag } from "../../core/reminders";
import { client } from "../../core/start";
import { navigate } from "../../ui/router";
import { toast } from "../../ui/toast";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";

const fetchDue = (signal?: AbortSignal) => client.api.get("/users/@me/reminders", {}, signal);
const fetchUpcoming = (signal: AbortSignal) => client.api.get("/users/@me/reminders", { upcoming: true }, signal);

/** It is invalidated with the due ones. */
export const upcomingKey = `${listKey("reminders")}/upcoming`;

/** Read these inside `useValue`. */
export const dueReminders = () => listQuery("reminders", fetchDue);
export const upcomingReminders = () => client.queries.get(upcomingKey, fetchUpcoming);

export const dueCount = () => dueReminders().data?.length ?? 0;

export const refreshReminders = () => client.queries.invalidate(listKey("reminders"));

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
    refreshReminders();
    // The inbox shows them in any case.
    const all = await fetchDue().catch(() => []);
    for (const reminder of all) if (ids.has(reminder.id)) show(reminder);
  }, 100);
}

function show(reminder: Reminder): void {
  if (client.store.settings.get().status === "dnd") return;
  const t = getStrings(reminderEntryStrings);
  const about = (reminder.type !== "event" && textOfReminder(reminder, 80)) || reminder.title;
  toast(`${t[reminder.type]}: ${about}`, { label: t.view, run: () => navigate(reminderPath(reminder)) });
  const { preferences, permission } = client.notifications;
  if (document.hasFocus() || !preferences.get().desktop || permission.get() !== "granted") return;
  withWorker((worker) =>
    worker.showNotification(...reminderNotification({ ...reminder, text: textOfReminder(reminder) })),
  );
}

/** Closes the notification of a reminder that was dismissed, perhaps on another device. */
export function withdraw(id: Id): void {
  refreshReminders();
  withWorker(async (worker) => {
    for (const shown of await worker.getNotifications({ tag: reminderTag(id) })) shown.close();
  });
}

function withWorker(use: (worker: ServiceWorkerRegistration) => Promise<void>): void {
  const { serviceWorker } = navigator as { serviceWorker?: ServiceWorkerContainer };
  serviceWorker?.ready.then(use).catch(() => {});
}
