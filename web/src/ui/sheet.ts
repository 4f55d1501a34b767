import { type RefObject, useEffect, useRef } from "react";
import { phoneScreen } from "./media";
import { watchSwipes } from "./swipe";

/** Where an element of the class `sheet` is one; sheet.css has the same query. */
const phone = `(${phoneScreen}) and (pointer: coarse)`;

/** Lets a finger pull a sheet down to close it. */
export function usePullToClose(element: RefObject<HTMLElement>, onClose: () => void, isEnabled: boolean): void {
  const close = useRef(onClose);
  close.current = onClose;
  useEffect(() => {
    const sheet = element.current;
    if (!sheet || !isEnabled) return;
    return watchSwipes(sheet, (direction, target) => {
      if (direction !== "down" || target.closest(".float, dialog") !== sheet || !matchMedia(phone).matches) return;
      return {
        threshold: Math.min(120, sheet.offsetHeight / 2),
        move: (distance) => {
          sheet.style.translate = `0 ${distance}px`;
        },
        end: (isComplete) => {
          sheet.style.translate = "";
          if (isComplete) close.current();
        },
      };
    });
  }, [element, isEnabled]);
}
