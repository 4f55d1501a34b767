import type { MouseEvent, TouchEvent } from "react";

/** A long press lasts this long, and the finger may move `moveTolerance` pixels meanwhile. */
const longPressMs = 450;
const moveTolerance = 10;

/** There is one long press at a time, so elements need no state of their own. */
let timer: ReturnType<typeof setTimeout> | undefined;
let start = { x: 0, y: 0 };
let hasFired = false;

const cancel = () => clearTimeout(timer);

/** Handlers for a long press, for which iOS has no event. The innermost element gets it, and no click follows. */
export function longPress(onPress: (at: { x: number; y: number; target: Element }) => void) {
  return {
    onTouchStart(event: TouchEvent) {
      const [finger, second] = Array.from(event.touches);
      event.stopPropagation();
      cancel();
      hasFired = false;
      const target = event.target as Element;
      // A menu or picker may stand within the element that opened it, and a field needs the press for pasting.
      if (!finger || second || target.closest(".float, input, textarea")) return;
      start = { x: finger.clientX, y: finger.clientY };
      timer = setTimeout(() => {
        hasFired = true;
        onPress({ ...start, target });
      }, longPressMs);
    },
    onTouchMove({ touches }: TouchEvent) {
      const finger = touches[0];
      if (!finger || Math.hypot(finger.clientX - start.x, finger.clientY - start.y) > moveTolerance) cancel();
    },
    onTouchEnd(event: TouchEvent) {
      cancel();
      if (hasFired && event.cancelable) event.preventDefault();
    },
    onTouchCancel: cancel,
  };
}

/** Handlers that open a menu by the right button, the menu key or a long press. The key has no point, so it gives the element. */
export function contextMenu(open: (at: Element | { x: number; y: number }) => void) {
  return {
    ...longPress(open),
    onContextMenu(event: MouseEvent) {
      event.preventDefault();
      event.stopPropagation();
      open(event.clientX ? { x: event.clientX, y: event.clientY } : event.currentTarget);
    },
  };
}
