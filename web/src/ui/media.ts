import { useSyncExternalStore } from "react";

export function useMediaQuery(query: string): boolean {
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

/** The media query for a narrow window, or a phone that lies on its side. The stylesheets repeat it. */
export const phoneScreen = "(max-width: 720px) or ((max-width: 1000px) and (max-height: 480px) and (pointer: coarse))";

/** The media query for showing list and page side by side. */
export const wideScreen = `not (${phoneScreen})`;

/** The media query for showing members, a thread or a panel beside the page. */
export const roomyScreen = "(min-width: 1101px)";
