import { Cell } from "../core/reactive";

/** The URL's path and query. `navigate` and the browser's Back and Forward change it. */
export const currentPath = new Cell(readLocation());

function readLocation(): string {
  const { location } = globalThis;
  return location ? location.pathname + location.search : "/";
}

/** What lies over the page and closes on Back, the topmost last. */
const layers: (() => void)[] = [];
/**
 * Whether the current history entry is a duplicate, pushed for Back to consume. It stays when a layer closes in another way, because
 * `history.back()` would race with a link in that layer: the next navigation replaces or skips it.
 */
let hasExtraEntry = globalThis.history?.state === "layer";

function pushExtraEntry(): void {
  if (hasExtraEntry || layers.length === 0) return;
  history.pushState("layer", "");
  hasExtraEntry = true;
}

let guard: ((proceed: () => void) => void) | undefined;

/** Holds back every navigation. The guard lets one go on by removing itself and calling `proceed`. */
export function setNavigationGuard(next: typeof guard): void {
  guard = next;
}

globalThis.addEventListener?.("popstate", () => {
  if (guard && readLocation() !== currentPath.get()) {
    // Back and Forward cannot be cancelled, so the page's address is put on top again.
    history.pushState(null, "", currentPath.get());
    hasExtraEntry = false;
    return guard(() => history.go(hasExtraEntry ? -2 : -1));
  }
  const leftExtra = hasExtraEntry && readLocation() === currentPath.get();
  hasExtraEntry = history.state === "layer";
  currentPath.set(readLocation());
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

/** Goes to a path. `replace` overwrites the current history entry. */
export function navigate(to: string, replace = false): void {
  if (to === currentPath.get()) return;
  if (guard) {
    guard(() => navigate(to, replace));
    return;
  }
  if (replace || hasExtraEntry) history.replaceState(null, "", to);
  else history.pushState(null, "", to);
  hasExtraEntry = false;
  currentPath.set(readLocation());
  // For layers that are still open on the new page.
  setTimeout(pushExtraEntry);
}
