import { useEffect, useRef } from "react";
import { isTouch, wideScreen } from "./media";
import { closeOnBack } from "./router";

/** Makes the browser's Back call `onClose` while something covers the page, which by default is the case on a phone or tablet. */
export function useCloseOnBack(onClose: () => void, isCovering = isTouch() || !matchMedia(wideScreen).matches): void {
  const latest = useRef(onClose);
  latest.current = onClose;
  useEffect(() => (isCovering ? closeOnBack(() => latest.current()) : undefined), [isCovering]);
}
