import { type RefObject, useEffect } from "react";
import { wideScreen } from "../../ui/media";
import { isForPage, isShortcut } from "../../ui/shortcuts";
import { openChannel, showPath } from "./navigation";
import { openTab } from "./state";
import { confirmMarkAllRead, markRead, undoMarkRead } from "./triage";

/** Focuses the open conversation's row, or else the heading. */
export function focusList(list: HTMLElement | null): void {
  (list?.querySelector<HTMLElement>(".inbox-link[aria-current]") ?? list?.querySelector("h1"))?.focus();
}

function move(list: HTMLElement, by: -1 | 1): void {
  const links = [...list.querySelectorAll<HTMLAnchorElement>(".inbox-link")];
  const from =
    document.activeElement?.closest(".inbox-item")?.querySelector(".inbox-link") ??
    links.find((link) => link.hasAttribute("aria-current"));
  const next = from ? links[links.indexOf(from as HTMLAnchorElement) + by] : links[0];
  next?.focus();
  // On a phone a conversation would cover the list.
  const opens = matchMedia(wideScreen).matches || openChannel();
  if (opens && next?.hasAttribute("data-beside")) showPath(next.pathname);
}

/** Acts on a key, and returns whether it was one of the inbox's. */
function act(event: KeyboardEvent, target: Element, list: HTMLElement): boolean {
  const isUnreads = openTab.get() === "unreads";
  const open = openChannel();
  const isArrow = isShortcut(event, "list") && (list.contains(target) || target.matches("body, main"));
  if (isArrow || isShortcut(event, "channel") || isShortcut(event, "unreadChannel")) {
    move(list, event.key === "ArrowUp" ? -1 : 1);
  } else if (isShortcut(event, "inboxRead")) {
    if (!isUnreads) focusList(list);
    // A held key would mark what nobody has seen.
    else if (open && !event.repeat) markRead([open]);
  } else if (isShortcut(event, "readGuild")) {
    if (isUnreads) confirmMarkAllRead();
  } else if (isShortcut(event, "inboxUndo") && isUnreads && !target.matches("input, textarea")) undoMarkRead();
  else return false;
  return true;
}

/** The inbox's keys. They are heard at the body: after the focused view has had them, and before the shortcuts of a channel. */
export function useInboxKeys(list: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const { target } = event;
      if (!list.current || !isForPage(event) || !(target instanceof Element)) return;
      if (!target.closest(".float, .panel, select") && act(event, target, list.current)) event.preventDefault();
    };
    document.body.addEventListener("keydown", onKeyDown);
    return () => document.body.removeEventListener("keydown", onKeyDown);
  }, [list]);
}
