import { type MouseEvent, useState } from "react";
import { longPress } from "../../ui/press";

/** Opens a menu by right click, menu key or long press. Under a mouse, links, media and selected text keep the browser's menu. */
export function useContextMenu() {
  const [at, setAt] = useState<{ x: number; y: number; target?: Element }>();
  const onContextMenu = (event: MouseEvent) => {
    const byFinger = event.nativeEvent instanceof PointerEvent && event.nativeEvent.pointerType === "touch";
    const target = event.target as Element;
    if (target.closest("input, textarea")) return;
    const isOther = target.closest("a, img, video");
    if (!byFinger && (isOther || event.shiftKey || document.getSelection()?.isCollapsed === false)) return;
    event.preventDefault();
    if (byFinger) return;
    // By the menu key there is no pointer.
    const box = event.currentTarget.getBoundingClientRect();
    setAt({ x: event.clientX || box.left + 56, y: event.clientY || box.top + 24 });
  };
  return { at, close: () => setAt(undefined), press: { ...longPress(setAt), onContextMenu } };
}
