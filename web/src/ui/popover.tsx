import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useRef } from "react";
import { useBack } from "./back";
import { type Box, position, type Side } from "./placement";

/** The anchor of a floating element: an element, or the point that was pressed. */
export type Anchor = Element | { x: number; y: number };

export function boxOf(anchor: Anchor): Box {
  return anchor instanceof Element
    ? anchor.getBoundingClientRect()
    : { left: anchor.x, top: anchor.y, width: 0, height: 0 };
}

interface FloatProps {
  /** Its name for screen readers. */
  label: string;
  at: Anchor;
  /** What it must not cover, if that is more than `at`. */
  beside?: Element | undefined;
  side?: Side;
  /** Called by Escape, by a press elsewhere, and when the focus goes away. */
  onClose(): void;
  className?: string;
  role?: string;
  children: ReactNode;
}

/**
 * Something over the page: a menu, a profile, a picker. It takes the focus when it opens (to the element with `autofocus`, or to the first one
 * that can be reached) and gives it back when it closes. Render it to open it.
 */
export function Float({
  label,
  at,
  beside,
  side = "start",
  onClose,
  className,
  role = "dialog",
  children,
}: FloatProps) {
  const element = useRef<HTMLDivElement>(null);
  useFocusReturn(element);
  useBack(onClose);
  const close = useRef(onClose);
  close.current = onClose;

  useLayoutEffect(() => {
    const float = element.current;
    if (!float) return;
    float.showPopover();
    const put = () => position(float, boxOf(beside ?? at), side);
    put();
    const watcher = new ResizeObserver(put);
    watcher.observe(float);
    window.addEventListener("resize", put);
    return () => {
      watcher.disconnect();
      window.removeEventListener("resize", put);
    };
  }, [at, beside, side]);

  useEffect(() => {
    const float = element.current;
    if (!float) return;
    const first = float.querySelector<HTMLElement>("[data-autofocus]") ?? float.querySelector<HTMLElement>(reachable);
    (first ?? float).focus({ preventScroll: true });
    const press = (event: PointerEvent) => {
      if (!(event.target instanceof Node) || float.contains(event.target)) return;
      // The control that opened it closes it too: its own click must not open it anew.
      if (at instanceof Element && at.contains(event.target)) return;
      close.current();
    };
    const key = (event: KeyboardEvent) => {
      if (event.key !== "Escape" || event.defaultPrevented) return;
      event.preventDefault();
      event.stopPropagation();
      close.current();
    };
    document.addEventListener("pointerdown", press, true);
    float.addEventListener("keydown", key);
    return () => {
      document.removeEventListener("pointerdown", press, true);
      float.removeEventListener("keydown", key);
    };
  }, [at]);

  return (
    // biome-ignore-start lint/a11y: its role is given by whoever opens it, and is an interactive one
    <div
      ref={element}
      className={`float ${className ?? ""}`}
      popover="manual"
      role={role}
      aria-label={label}
      tabIndex={-1}
      // Only a sheet has a backdrop to press (menu.css).
      onClick={(event) =>
        event.target === event.currentTarget && event.clientY < event.currentTarget.offsetTop && onClose()
      }
      onBlur={(event) => {
        // By Tab beyond its end; a press elsewhere has its own way, and a window that loses the focus keeps it open. What opened it gets
        // the focus when it is pressed, and closes it by its own click.
        const to = event.relatedTarget;
        if (!(to instanceof Node) || event.currentTarget.contains(to)) return;
        if (!(at instanceof Element && at.contains(to))) onClose();
      }}
    >
      {children}
    </div>
    // biome-ignore-end lint/a11y: as above
  );
}

export const reachable =
  'a[href], button:not(:disabled), input:not(:disabled), select:not(:disabled), textarea:not(:disabled), [tabindex="0"]';

/** Gives the focus back to where it was before the element came, unless it has gone elsewhere by itself. */
export function useFocusReturn(element: RefObject<HTMLElement>): void {
  useLayoutEffect(() => {
    const before = document.activeElement;
    const inside = element.current;
    return () => {
      const now = document.activeElement;
      const lost = !now || now === document.body || inside?.contains(now);
      if (!lost) return;
      // The pressed element may be gone, as a menu item is: the keyboard focus then goes to the page.
      const back = before instanceof HTMLElement && before.isConnected && before !== document.body ? before : undefined;
      (back ?? document.querySelector<HTMLElement>("main[tabindex]"))?.focus({ preventScroll: true });
    };
  }, [element]);
}
