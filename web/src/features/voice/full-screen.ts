import { type RefObject, useEffect, useState } from "react";
import { useCloseOnBack } from "../../ui/back";

const idleMs = 3000;

/** Lets an element fill the screen while `isAllowed`. An iPhone has no such API, so the styles must also make it fill the window. */
export function useFullScreen(element: RefObject<HTMLElement>, isAllowed: boolean) {
  const [isFull, setFull] = useState(false);
  const [isIdle, setIdle] = useState(false);
  if (isFull && !isAllowed) setFull(false);
  useCloseOnBack(() => setFull(false), isFull && !document.fullscreenEnabled);

  useEffect(() => {
    if (!isFull) return;
    const listening = new AbortController();
    const { signal } = listening;
    let timer: ReturnType<typeof setTimeout>;
    const wake = () => {
      setIdle(false);
      clearTimeout(timer);
      timer = setTimeout(() => setIdle(true), idleMs);
    };
    wake();
    for (const type of ["click", "keydown"]) document.addEventListener(type, wake, { signal });
    // A finger wakes the buttons only after its tap, so that it cannot press one unseen.
    document.addEventListener("pointermove", ({ pointerType }) => pointerType === "mouse" && wake(), { signal });
    document.addEventListener("fullscreenchange", () => document.fullscreenElement || setFull(false), { signal });
    return () => {
      listening.abort();
      clearTimeout(timer);
      if (document.fullscreenElement) document.exitFullscreen().catch(() => {});
    };
  }, [isFull]);

  const toggle = () => {
    if (!isFull && document.fullscreenEnabled) element.current?.requestFullscreen().catch(() => {});
    setFull(!isFull);
  };
  return { isFull, isIdle: isFull && isIdle, toggle };
}
