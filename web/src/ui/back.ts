import { useEffect, useRef } from "react";
import { sideBySide } from "./media";
import { closeOnBack } from "./router";

/** Makes the browser's Back close something while it covers the page. Unless told, that is whenever the screen is a phone's. */
export function useBack(onClose: () => void, isCovering = !matchMedia(sideBySide).matches): void {
  const latest = useRef(onClose);
  latest.current = onClose;
  useEffect(() => (isCovering ? closeOnBack(() => latest.current()) : undefined), [isCovering]);
}
