import { focusable } from "./popover";

/** Where an element stood, for when it is gone: it and each of its ancestors, with their neighbours. */
type Position = readonly { element: HTMLElement; neighbours: readonly (Element | null)[] }[];

/** A view has this long to place the focus by itself. */
const delayMs = 50;

const isLost = () => document.activeElement === document.body;

/** Moves the focus to something nearby whenever the focused element is removed, so that it never falls to the page. */
export function keepFocus(): void {
  let last: { position: Position; layer: Element | null; byKeyboard: boolean; path: string } | undefined;
  /** The last position outside of dialogs and popovers. */
  let onPage: Position = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  const check = () => {
    timer = undefined;
    if (!last || !isLost()) return;
    const { position, layer, byKeyboard, path } = last;
    last = undefined;
    // A click beside everything takes the focus away on purpose.
    if (position[0]?.element.isConnected) return;
    if (path === location.pathname) focusNear(layer?.isConnected ? position : onPage, byKeyboard);
    // On a phone, the list of channels takes the place of the page.
    if (isLost()) document.querySelector<HTMLElement>("[role=main], main")?.focus({ preventScroll: true });
  };
  document.addEventListener("focusin", ({ target }) => {
    if (!(target instanceof HTMLElement)) return;
    const [position, layer] = [positionOf(target), target.closest("dialog, .float")];
    last = { position, layer, byKeyboard: target.matches(":focus-visible"), path: location.pathname };
    if (!layer) onPage = position;
  });
  // Not every browser sends an event for a removed element.
  new MutationObserver((changes) => {
    // A row that moves in its list is removed and inserted again.
    const lost = isLost() ? last?.position[0]?.element : undefined;
    if (lost && changes.some(({ addedNodes }) => [...addedNodes].some((node) => node.contains(lost)))) {
      lost.focus({ preventScroll: true });
    }
    if (last && !timer && isLost()) timer = setTimeout(check, delayMs);
  }).observe(document.body, { childList: true, subtree: true });
}

function positionOf(element: HTMLElement | null): Position {
  if (!element || element === document.body) return [];
  return [
    { element, neighbours: [element.nextElementSibling, element.previousElementSibling] },
    ...positionOf(element.parentElement),
  ];
}

/** The keyboard goes on at a neighbouring control. After a click the container takes the focus, which opens no phone's keyboard. */
function focusNear(position: Position, byKeyboard: boolean): void {
  const index = position.findIndex(({ element }) => element.isConnected);
  const controls = `[data-focus], ${focusable}`;
  for (const neighbour of (byKeyboard && position[index - 1]?.neighbours) || []) {
    const control = neighbour?.matches(controls) ? neighbour : neighbour?.querySelector(controls);
    if (control instanceof HTMLElement && isLost()) control.focus({ preventScroll: true });
  }
  // An emptied container would show its focus ring as a stray line.
  const container = position.find(({ element }) => element.offsetHeight > 0)?.element;
  if (!container || !isLost()) return;
  if (!container.matches(`[tabindex], ${focusable}`)) {
    container.tabIndex = -1;
    container.addEventListener("blur", () => container.removeAttribute("tabindex"), { once: true });
  }
  container.focus({ preventScroll: true });
}
