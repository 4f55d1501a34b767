import { inboxEntryStrings } from "strings/inboxEntry";
import { inboxReasonsStrings } from "strings/inboxReasons";
import { subscribe } from "../../core/event-bus";
import { addErrorMessages } from "../../core/i18n/error-messages";
import { getStrings } from "../../core/i18n/strings";
import { isUserMessage } from "../../core/model/types";
import { client } from "../../core/start";
import { lazy } from "../../ui/boundary";
import { IconButton } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { contribute, mount } from "../slots/slots";
import { bookmarkIdsKey, icons, inboxAnchor, isBookmarked, setBookmark } from "./state";

const Inbox = lazy(async () => (await import("./inbox")).Inbox);

/** Without a button, it opens where the header's would be. */
function toggle(button?: Element): void {
  inboxAnchor.update((now) => (now ? undefined : (button ?? { x: innerWidth, y: 48 })));
}

function HeaderButton() {
  return (
    <IconButton
      icon={icons.inbox}
      className="inbox-button"
      label={useStrings(inboxEntryStrings).inbox}
      shortcut="Ctrl+I"
      aria-expanded={useValue(() => inboxAnchor.get() !== undefined, [])}
      onClick={(event) => toggle(event.currentTarget)}
    />
  );
}

/** A phone's header has no room, so there it stands below the channels. */
function SidebarButton() {
  return (
    <button type="button" className="inbox-row" aria-haspopup="dialog" onClick={(event) => toggle(event.currentTarget)}>
      <Icon name={icons.inbox} />
      {useStrings(inboxEntryStrings).inbox}
    </button>
  );
}

mount("header", HeaderButton);
mount("side", SidebarButton);
mount("over", Inbox, () => inboxAnchor.get());

contribute("own-menu", () => [{ label: getStrings(inboxEntryStrings).inbox, icon: icons.inbox, run: () => toggle() }]);
contribute("message-menu", ({ message }) => {
  const t = getStrings(inboxEntryStrings);
  const isOn = isBookmarked(message.id);
  const item = { label: isOn ? t.remove : t.bookmark, icon: icons.bookmark, run: () => setBookmark(message, !isOn) };
  return [isUserMessage(message) && item];
});

document.addEventListener("keydown", (event) => {
  const isCommand = (event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey;
  if (!isCommand || event.key?.toLowerCase() !== "i" || event.defaultPrevented) return;
  if (client.phase.get() !== "in" || document.querySelector("dialog:modal")) return;
  event.preventDefault();
  toggle();
});

const forgetIds = () => client.queries.invalidate(bookmarkIdsKey);
subscribe({
  READY: forgetIds,
  SAVED_MESSAGE_CREATE: forgetIds,
  SAVED_MESSAGE_DELETE: forgetIds,
  LOGGED_OUT: () => inboxAnchor.set(undefined),
});

addErrorMessages(inboxReasonsStrings);
