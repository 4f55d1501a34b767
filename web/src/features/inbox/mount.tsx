import { inboxEntryStrings } from "strings/inboxEntry";
import { inboxReasonsStrings } from "strings/inboxReasons";
import { reminderEntryStrings } from "strings/reminderEntry";
import { subscribe } from "../../core/event-bus";
import { addErrorMessages } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { summaryOf } from "../../core/model/summary";
import { type Id, isUserMessage } from "../../core/model/types";
import { isInboxPath } from "../../core/routes";
import { client } from "../../core/start";
import { Badge } from "../../ui/badge";
import { lazy } from "../../ui/boundary";
import { IconButton } from "../../ui/button";
import { openDialog } from "../../ui/dialog-host";
import { Icon } from "../../ui/icon";
import { currentPath, navigate } from "../../ui/router";
import { isForPage, isShortcut, shortcuts } from "../../ui/shortcuts";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { contribute, mount } from "../slots/slots";
import { followHits, hitCount } from "./keyword-hits";
import { announce, dueCount, withdraw } from "./reminders";
import { closeInbox, icons, inboxPath, isBookmarked, openedFrom, openTab, setBookmark } from "./state";

const RemindDialog = lazy(async () => (await import("./remind-dialog")).RemindDialog);

const isOpen = () => isInboxPath(currentPath.get());

function toggle(): void {
  if (isOpen()) {
    closeInbox();
    return;
  }
  if (dueCount() > 0) openTab.set("saved");
  openedFrom.set(currentPath.get());
  navigate(inboxPath);
}

/** The number of due reminders and unread keyword hits, and the name of a button that shows it. */
function useDue(): [number, string] {
  const { inbox, hits: nameHits } = useStrings(inboxEntryStrings);
  const t = useStrings(reminderEntryStrings);
  const due = useValue(dueCount, []);
  const hits = useValue(() => hitCount(), []);
  return [due + hits, [inbox, due > 0 && t.count(due), hits > 0 && nameHits(hits)].filter(Boolean).join(", ")];
}

function HeaderButton() {
  const [due, label] = useDue();
  return (
    <IconButton icon={icons.inbox} className="inbox-button" label={label} shortcut={shortcuts.inbox} onClick={toggle}>
      <Badge of={due} />
    </IconButton>
  );
}

/** A phone's header has no room, so there it stands below the channels. */
function SidebarButton() {
  const [due, label] = useDue();
  return (
    <button type="button" className="inbox-row" aria-label={label} onClick={toggle}>
      <Icon name={icons.inbox} />
      {useStrings(inboxEntryStrings).inbox}
      <Badge of={due} />
    </button>
  );
}

function BookmarkMark() {
  const t = useStrings(inboxEntryStrings);
  return (
    <span className="pin-mark inbox-mark" role="img" aria-label={t.mark}>
      <Icon name={icons.bookmark} />
    </span>
  );
}

mount("message", BookmarkMark, ({ message }) => isBookmarked(message.id));
mount("header", HeaderButton, () => !isOpen());
mount("friends-header", HeaderButton);
mount("side", SidebarButton, () => !isOpen());

contribute("own-menu", () => [
  !isOpen() && { label: getStrings(inboxEntryStrings).inbox, icon: icons.inbox, run: toggle },
]);
contribute("message-menu", ({ message, guild }) => {
  const t = getStrings(inboxEntryStrings);
  const isOn = isBookmarked(message.id);
  const item = { label: isOn ? t.remove : t.bookmark, icon: icons.bookmark, run: () => setBookmark(message, !isOn) };
  const remind = () => {
    const quote = excerpt(summaryOf(message), namesIn(guild));
    openDialog((close) => (
      <RemindDialog channel={message.channel_id} message={message.id} quote={quote} onClose={close} />
    ));
  };
  const reminder = { label: getStrings(reminderEntryStrings).remind, icon: "clock", run: remind } as const;
  return isUserMessage(message) ? [item, reminder] : [];
});

document.addEventListener("keydown", (event) => {
  if (!isShortcut(event, "inbox") || !isForPage(event) || client.phase.get() !== "in") return;
  event.preventDefault();
  toggle();
});

subscribe({
  REMINDER_CREATE: ({ id }: { id: Id }) => announce(id),
  REMINDER_DELETE: ({ id }: { id: Id }) => withdraw(id),
  LOGGED_OUT: () => openedFrom.set("/"),
});

followHits();
addErrorMessages(inboxReasonsStrings);
