import { inboxEntryStrings } from "strings/inboxEntry";
import { getStrings } from "../../core/i18n/strings";
import type { Id, Message } from "../../core/model/types";
import { declareQuery } from "../../core/query/query";
import { versioned } from "../../core/query/versioned";
import { Cell } from "../../core/reactive";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";
import { goBack } from "../../ui/router";
import { toast, tryOrToast } from "../../ui/toast";

export const icons = {
  inbox: "M3 11l2-6.5h10l2 6.5v3.5a1.5 1.5 0 0 1-1.5 1.5h-11A1.5 1.5 0 0 1 3 14.5zM3 11h4l1 2h4l1-2h4",
  bookmark: "M5.5 3.5h9v13L10 13l-4.5 3.5z",
} as const;

export const inboxPath = routePath({ at: "channel", guild: null, isInbox: true });

/** It stays for when the inbox opens again. */
export const openTab = new Cell<"unreads" | "mentions" | "saved" | "drafts">("unreads");

/** The page from which the inbox was opened. */
export const openedFrom = new Cell("/");

export const closeInbox = (): void => goBack(openedFrom.get());

// Every message asks, and events keep it fresh.
const bookmarksQuery = versioned(
  "saved_messages",
  declareQuery("/users/@me/saved-messages/ids", {
    events: ["SAVED_MESSAGE_CREATE", "SAVED_MESSAGE_DELETE"],
    staleAfter: Number.POSITIVE_INFINITY,
  })(),
  () => [],
);

/** Read it inside `useValue`. False until the ids have arrived. */
export function isBookmarked(message: Id): boolean {
  return bookmarksQuery.read().data?.includes(message) ?? false;
}

/** Answers whether it worked. */
export function setBookmark({ id, channel_id }: Message, isOn: boolean): Promise<boolean> {
  const t = getStrings(inboxEntryStrings);
  const path = `/users/@me/saved-messages/${channel_id}/${id}` as const;
  return tryOrToast(isOn ? t.notBookmarked : t.notRemoved, async () => {
    await (isOn ? client.api.put(path) : client.api.delete(path));
    toast(isOn ? t.bookmarked : t.removed);
  });
}
