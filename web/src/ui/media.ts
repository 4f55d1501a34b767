import { useSyncExternalStore } from "react";

/** Whether a media query holds at this moment. */
export function useMedia(query: string): boolean {
  return useSyncExternalStore(
    (listener) => {
      const media = matchMedia(query);
      media.addEventListener("change", listener);
      return () => media.removeEventListener("change", listener);
    },
    () => matchMedia(query).matches,
  );
}

/** Whether a finger is the only pointer, and the keyboard is on the screen. */
export const isTouch = (): boolean => matchMedia("(hover: none) and (pointer: coarse)").matches;

/** Whether list and page stand side by side; on a phone they take turns. */
export const sideBySide = "(min-width: 721px)";
