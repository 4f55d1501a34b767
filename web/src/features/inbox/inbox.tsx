import { useEffect, useRef } from "react";
import { inboxStrings } from "strings/inbox";
import { inboxEntryStrings } from "strings/inboxEntry";
import type { Id } from "../../core/model/types";
import { routePath } from "../../core/routes";
import { Button, IconButton } from "../../ui/button";
import { Link } from "../../ui/link";
import { currentPath } from "../../ui/router";
import { shortcuts } from "../../ui/shortcuts";
import { useStrings } from "../../ui/strings";
import { Tabs } from "../../ui/tabs";
import { useTitle } from "../../ui/title";
import { useValue } from "../../ui/value";
import { Drafts } from "./drafts";
import { focusList, useInboxKeys } from "./keys";
import { hitCount } from "./keyword-hits";
import { Bookmarks, Mentions } from "./messages";
import { closeConversation } from "./navigation";
import { ReminderList } from "./reminder-list";
import { dueCount } from "./reminders";
import { closeInbox, openTab } from "./state";
import { markRead, undoSteps } from "./triage";
import { UndoButton, Unreads } from "./unreads";

/** The inbox's lists, in the place of the sidebar. The layout shows the open conversation beside them. */
export function InboxList() {
  const t = useStrings(inboxStrings);
  const { inbox } = useStrings(inboxEntryStrings);
  const tab = useValue(() => openTab.get(), []);
  const due = useValue(dueCount, []);
  const hits = useValue(() => hitCount(), []);
  const path = useValue(() => currentPath.get(), []);
  const element = useRef<HTMLDivElement>(null);
  useInboxKeys(element);
  useEffect(() => () => undoSteps.set([]), []);
  // An undo can fail, and put its step back, after the last visit has ended.
  useEffect(() => undoSteps.set([]), []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the focus follows the open conversation
  useEffect(() => {
    if (!document.activeElement?.matches(".inbox [role=tab]")) focusList(element.current);
  }, [path]);
  return (
    <div ref={element} className="inbox">
      <header>
        <h1 tabIndex={-1}>{inbox}</h1>
        <IconButton icon="close" label={t.close} shortcut={shortcuts.inbox} onClick={closeInbox} />
      </header>
      <Tabs
        label={inbox}
        value={tab}
        tabs={[
          { value: "unreads", label: t.unreads },
          { value: "mentions", label: t.mentions, count: hits },
          { value: "saved", label: t.saved, count: due },
          { value: "drafts", label: t.drafts },
        ]}
        onChange={(value) => {
          if (value !== tab) closeConversation();
          openTab.set(value);
        }}
      >
        {tab === "unreads" && <Unreads />}
        {tab === "mentions" && <Mentions />}
        {tab === "saved" && <ReminderList />}
        {tab === "saved" && <Bookmarks />}
        {tab === "drafts" && <Drafts />}
      </Tabs>
    </div>
  );
}

/** The buttons below the open conversation. */
export function InboxBar({ guild, channel, message }: { guild: Id | null; channel: Id; message: Id | undefined }) {
  const t = useStrings(inboxStrings);
  const isUnreads = useValue(() => openTab.get() === "unreads", []);
  return (
    <div className="inbox-bar">
      <Link className="button quiet" to={routePath({ at: "channel", guild, channel, ...(message && { message }) })}>
        {t.jump}
      </Link>
      {isUnreads && <UndoButton className="only-phone" />}
      {isUnreads && (
        <Button kind="plain" icon="check" aria-keyshortcuts={shortcuts.inboxRead} onClick={() => markRead([channel])}>
          {t.markRead}
          <kbd>Esc</kbd>
        </Button>
      )}
    </div>
  );
}

/** What stands beside the list while no conversation is open. */
export function InboxStart() {
  useTitle(useStrings(inboxEntryStrings).inbox);
  return <p className="inbox-start">{useStrings(inboxStrings).choose}</p>;
}
