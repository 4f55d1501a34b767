import { Cell } from "../core/reactive";
import { stepsBack } from "./steps-back";

/** The URL's path and query. `navigate` and the browser's Back and Forward change it. */
export const currentPath = new Cell(readLocation());

function readLocation(): string {
  const { location } = globalThis;
  return location ? location.pathname + location.search : "/";
}

/** The state of a history entry. */
interface Entry {
  /** The paths of the entries right before it, the nearest first. A page cannot read them from the browser. */
  readonly before?: readonly string[];
  readonly isExtra?: boolean;
}

const entry = (): Entry => globalThis.history?.state ?? {};

function push(to: string, isExtra = false): void {
  // Browsers keep at least 50 entries.
  history.pushState({ before: [readLocation(), ...(entry().before ?? [])].slice(0, 40), isExtra }, "", to);
}

function overwrite(to: string): void {
  history.replaceState({ before: entry().before }, "", to);
}

/** What lies over the page and closes on Back, the topmost last. */
const layers: (() => void)[] = [];
/**
 * Whether the current history entry is a duplicate, pushed for Back to consume. It stays when a layer closes in another way, because
 * `history.back()` would race with a link in that layer: the next navigation replaces or skips it.
 */
let hasExtraEntry = entry().isExtra;

function pushExtraEntry(): void {
  if (hasExtraEntry || layers.length === 0) return;
  push(location.href, true);
  hasExtraEntry = true;
}

/** The path that `goBack` is on its way to. */
let returningTo: string | undefined;
/** A layer that was left by one of its links, and the path on which it was open. */
let left: { path: string; reopen(): void } | undefined;

let guard: ((proceed: () => void) => void) | undefined;

/** Holds back every navigation. The guard lets one go on by removing itself and calling `proceed`. */
export function setNavigationGuard(next: typeof guard): void {
  guard = next;
}

globalThis.addEventListener?.("popstate", () => {
  if (returningTo) overwrite(returningTo);
  returningTo = undefined;
  if (guard && readLocation() !== currentPath.get()) {
    // Back and Forward cannot be cancelled, so the page's address is put on top again.
    push(currentPath.get());
    hasExtraEntry = false;
    return guard(() => history.go(hasExtraEntry ? -2 : -1));
  }
  const leftExtra = hasExtraEntry && readLocation() === currentPath.get();
  hasExtraEntry = entry().isExtra;
  currentPath.set(readLocation());
  if (left?.path === readLocation() && layers.length === 0) {
    left.reopen();
    left = undefined;
    return;
  }
  if (!leftExtra) return;
  const close = layers.pop();
  if (!close) return history.back();
  close();
  pushExtraEntry();
});

/** Lets the browser's Back call `close` instead of leaving the page, until the returned function is called. */
export function closeOnBack(close: () => void): () => void {
  layers.push(close);
  pushExtraEntry();
  return () => {
    if (layers.includes(close)) layers.splice(layers.indexOf(close), 1);
  };
}

/** Lets Back return to a layer, such as search results. Call it when one of its links is pressed. */
export function reopenOnBack(reopen: () => void): void {
  if (layers.length > 0) left = { path: readLocation(), reopen };
}

/** Goes to a path. `replace` overwrites the current history entry. */
export function navigate(to: string, replace = false): void {
  if (to === currentPath.get()) return;
  if (guard) {
    guard(() => navigate(to, replace));
    return;
  }
  if (replace || (hasExtraEntry && left?.path !== readLocation())) overwrite(to);
  else push(to);
  if (left?.path === to) left = undefined;
  returningTo = undefined;
  hasExtraEntry = false;
  currentPath.set(readLocation());
  // For layers that are still open on the new page.
  setTimeout(pushExtraEntry);
}

/** Closes the page for the one that it lies over, so that the browser's Back does not open it again. */
export function goBack(to: string): void {
  if (guard) {
    guard(() => goBack(to));
  } else if (!returningTo) {
    left = undefined;
    const steps = Math.min(stepsBack(entry().before ?? [], readLocation(), to), history.length - 1);
    if (steps > 0) {
      returningTo = to;
      history.go(-steps);
    } else navigate(to, true);
  }
}
