import { useEffect, useRef } from "react";
import { isTouch } from "../../ui/media";

/** The props of a picker's search field, which takes the focus when it appears. */
export function useSearchFocus() {
  const ref = useRef<HTMLInputElement>(null);
  // On a phone the keyboard would cover the pictures.
  const takesFocus = !isTouch();
  useEffect(() => {
    // Somebody who goes through the tabs by keyboard stays there.
    if (takesFocus && !document.activeElement?.matches("[role=tab]:focus-visible"))
      ref.current?.focus({ preventScroll: true });
  }, [takesFocus]);
  return { ref, "data-autofocus": takesFocus || undefined };
}
