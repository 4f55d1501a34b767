import { useLayoutEffect } from "react";
import { Cell } from "../../core/reactive";
import { useValue } from "../../ui/value";

/** Whether the pointer has moved since the focus last did. */
const pointerLeads = new Cell(false);
const isShiftHeld = new Cell(false);
/** How many messages have the pointer, and the focus. */
const hovered = new Cell(0);
const focused = new Cell(0);

addEventListener("pointermove", (event) => {
  isShiftHeld.set(event.shiftKey);
  // A message keeps its bar while its menu is open.
  if (!pointerLeads.get() && !document.querySelector(".float")) pointerLeads.set(true);
});
addEventListener("focusin", () => pointerLeads.set(false));
// Shift in a text field is for a capital letter, so only the pointer turns it on there.
addEventListener("keydown", (event) =>
  isShiftHeld.set(event.key === "Shift" && !(event.target as HTMLTextAreaElement).value),
);
addEventListener("keyup", (event) => event.shiftKey || isShiftHeld.set(false));
addEventListener("blur", () => isShiftHeld.set(false));

function useCount(count: Cell<number>, isSo: boolean): void {
  useLayoutEffect(() => {
    if (!isSo) return;
    count.update((now) => now + 1);
    return () => count.update((now) => now - 1);
  }, [count, isSo]);
}

/** Whether a message shows its toolbar. If one is hovered and another focused, the input that moved last decides. */
export function useHasToolbar(isOver: boolean, hasFocus: boolean): boolean {
  useCount(hovered, isOver);
  useCount(focused, hasFocus);
  return useValue(
    () => (pointerLeads.get() ? isOver || hovered.get() === 0 : hasFocus || focused.get() === 0),
    [isOver, hasFocus],
  );
}

export const useShiftHeld = (): boolean => useValue(() => isShiftHeld.get(), []);
