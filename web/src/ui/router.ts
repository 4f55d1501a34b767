import { Cell } from "../core/reactive";

/** Where the person is: path and query of the page. Back and forward change it as `go` does. */
export const address = new Cell(here());

function here(): string {
  const { location } = globalThis;
  return location ? location.pathname + location.search : "/";
}

/** What lies over the page and closes on Back, the topmost last. */
const layers: (() => void)[] = [];
/**
 * Whether the current history entry is an extra one, at the same address, for Back to use up. It stays when a layer closes in another
 * way, because `history.back()` would race with a link in that layer: the next step replaces it, or skips it.
 */
let isExtra = globalThis.history?.state === "layer";

function addExtra(): void {
  if (isExtra || layers.length === 0) return;
  history.pushState("layer", "");
  isExtra = true;
}

globalThis.addEventListener?.("popstate", () => {
  const leftExtra = isExtra && here() === address.get();
  isExtra = history.state === "layer";
  address.set(here());
  if (!leftExtra) return;
  const close = layers.pop();
  if (!close) return history.back();
  close();
  addExtra();
});

/** Lets the browser's Back call `close` instead of leaving the page, until the returned function is called. */
export function closeOnBack(close: () => void): () => void {
  layers.push(close);
  addExtra();
  return () => {
    if (layers.includes(close)) layers.splice(layers.indexOf(close), 1);
  };
}

/** Goes to another place in the app. `replace`: the present one is left out when the person goes back. */
export function go(to: string, replace = false): void {
  if (to === address.get()) return;
  if (replace || isExtra) history.replaceState(null, "", to);
  else history.pushState(null, "", to);
  isExtra = false;
  address.set(here());
  // For layers that are still open on the new page.
  setTimeout(addExtra);
}
