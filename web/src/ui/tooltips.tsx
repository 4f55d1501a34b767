import { useLayoutEffect, useRef, useState } from "react";
import { position } from "./placement";

/** Shows the tip of whatever control the pointer rests on or the keyboard has reached. Stands once, in the frame of the app. */
export function Tips() {
  const [shown, setShown] = useState<{ text: string; keys: string | undefined; box: DOMRect }>();
  const element = useRef<HTMLDivElement>(null);

  useLayoutEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let over: Element | null = null;
    // A tip's text may still be loading when the tip shows.
    let news: MutationObserver | undefined;
    const hide = () => {
      clearTimeout(timer);
      news?.disconnect();
      over = null;
      setShown(undefined);
    };
    const meet = (event: Event) => {
      const target = event.target instanceof Element ? event.target.closest<HTMLElement>("[data-tip]") : null;
      if (target === over) return;
      hide();
      if (!target || (event.type === "focusin" && !target.matches(":focus-visible"))) return;
      over = target;
      const say = () => {
        const text = target.dataset.tip;
        if (text && target.isConnected) {
          setShown({ text, keys: target.dataset.keys, box: target.getBoundingClientRect() });
        }
      };
      timer = setTimeout(() => {
        say();
        news = new MutationObserver(say);
        news.observe(target, { attributeFilter: ["data-tip"] });
      }, 400);
    };
    // Without a pointer that hovers there are no tips: a touch would leave one behind.
    const hovers = matchMedia("(hover: hover)").matches;
    const events = ["pointerdown", "keydown", "scroll", "focusout"];
    if (hovers) document.addEventListener("pointerover", meet);
    document.addEventListener("focusin", meet);
    for (const name of events) document.addEventListener(name, hide, true);
    return () => {
      hide();
      document.removeEventListener("pointerover", meet);
      document.removeEventListener("focusin", meet);
      for (const name of events) document.removeEventListener(name, hide, true);
    };
  }, []);

  useLayoutEffect(() => {
    if (!shown || !element.current) return;
    element.current.showPopover();
    position(element.current, shown.box, "above");
  }, [shown]);

  if (!shown) return null;
  return (
    <div ref={element} className="tip" popover="manual" aria-hidden="true">
      {shown.text}
      {shown.keys && <kbd>{shown.keys}</kbd>}
    </div>
  );
}
