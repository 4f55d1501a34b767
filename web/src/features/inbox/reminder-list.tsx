import { useEffect, useRef } from "react";
import { inboxStrings } from "strings/inbox";
import { reminderStrings } from "strings/reminder";
import { reminderEntryStrings } from "strings/reminderEntry";
import { onEach, subscribe } from "../../core/event-bus";
import { errorMessage } from "../../core/i18n/error-messages";
import { formatDateTime } from "../../core/i18n/times";
import { type Reminder, reminderPath } from "../../core/reminders";
import { client } from "../../core/start";
import { Button, IconButton } from "../../ui/button";
import { openDialog } from "../../ui/dialog-host";
import { Link } from "../../ui/link";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { useChannel } from "../message-card/card";
import { conversationPath } from "./navigation";
import { RemindDialog } from "./remind-dialog";
import { dueQuery, textOfReminder, upcomingQuery } from "./reminders";
import { RowLink } from "./row";
import { accessEvents } from "./sources";

function refreshReminders(): void {
  for (const query of [dueQuery, upcomingQuery]) query.invalidate();
}

/** The reminders that have fired, then those to come. */
export function ReminderList() {
  const t = useStrings(reminderStrings);
  const { loading, retry } = useStrings(inboxStrings);
  useEffect(() => {
    refreshReminders();
    return subscribe(onEach([...accessEvents, "MESSAGE_DELETE"], refreshReminders));
  }, []);
  const due = useQuery(dueQuery);
  const upcoming = useQuery(upcomingQuery);
  const element = useRef<HTMLDivElement>(null);
  // The pressed button goes away, and the keyboard must stay in the inbox.
  const keepFocus = () => element.current?.focus({ preventScroll: true });
  const error = due.error ?? upcoming.error;
  const sections = [
    { title: t.due, isDue: true, reminders: due.data ?? [] },
    { title: t.upcoming, isDue: false, reminders: upcoming.data ?? [] },
  ].filter(({ reminders }) => reminders.length > 0);
  return (
    <div ref={element} className="inbox-list" tabIndex={-1}>
      {sections.map(({ title, isDue, reminders }) => (
        <section key={title} aria-label={title}>
          <h2>{title}</h2>
          <ol>
            {reminders.map((reminder) => (
              <Row key={reminder.id} reminder={reminder} isDue={isDue} onRemove={keepFocus} />
            ))}
          </ol>
        </section>
      ))}
      {sections.length === 0 && !error && <output>{due.data && upcoming.data ? t.none : loading}</output>}
      {error && (
        <>
          <p role="alert">{errorMessage(error)}</p>
          <Button kind="plain" onClick={refreshReminders}>
            {retry}
          </Button>
        </>
      )}
    </div>
  );
}

function Row({ reminder, isDue, onRemove }: { reminder: Reminder; isDue: boolean; onRemove(): void }) {
  const t = useStrings(reminderStrings);
  const kinds = useStrings(reminderEntryStrings);
  const { id, type, channel_id, due_at } = reminder;
  const channel = useChannel(type === "message" ? (channel_id ?? undefined) : undefined);
  const place = useValue(() => channel && (channel.guild_id ? "#" : "") + client.store.titleOf(channel), [channel]);
  const text = useValue(() => textOfReminder(reminder, 300), [reminder]);
  const time = Date.parse(due_at);
  const remove = () => {
    onRemove();
    const path = type === "message" ? (`saved-messages/${channel_id}/${id}` as const) : (`reminders/${id}` as const);
    return tryOrToast(t.notRemoved, () => client.api.delete(`/users/@me/${path}`));
  };
  const move = (channel: string) =>
    openDialog((close) => (
      <RemindDialog channel={channel} message={id} quote={text} initial={isDue ? undefined : time} onClose={close} />
    ));
  const name = (
    <>
      <b dir="auto">{place ?? kinds[type]}</b>{" "}
      <small>
        <time dateTime={due_at}>{formatDateTime(time)}</time>
      </small>
    </>
  );
  return (
    <li className="inbox-item">
      <div className="inbox-place">
        {type === "message" && channel_id ? (
          <RowLink to={conversationPath({ id: channel_id, guild_id: reminder.guild_id }, id)}>{name}</RowLink>
        ) : (
          <Link className="inbox-link" to={reminderPath(reminder)}>
            {name}
          </Link>
        )}
        {type === "message" && channel_id && (
          <IconButton icon="clock" label={isDue ? t.snooze : t.move} onClick={() => move(channel_id)} />
        )}
        <IconButton icon={isDue ? "check" : "close"} label={isDue ? t.done : t.remove} onClick={remove} />
      </div>
      <p className="inbox-text" dir="auto">
        {type !== "scheduled_message" && <b>{`${reminder.title} `}</b>}
        {text}
      </p>
    </li>
  );
}
