import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useRef } from "react";
import { useCloseOnBack } from "./back";
import { type Placement, positionElement, type Rect } from "./placement";
import { usePullToClose } from "./sheet";

/** The anchor of a floating element: an element, or the point that was pressed. */
export type Anchor = Element | { x: number; y: number };

export function anchorRect(anchor: Anchor): Rect {
  return anchor instanceof Element
    ? anchor.getBoundingClientRect()
    : { left: anchor.x, top: anchor.y, width: 0, height: 0 };
}

interface PopoverProps {
  /** Its name for screen readers. */
  label: string;
  at: Anchor;
  /** What it must not cover, if that is more than `at`. Without it, it is a sheet from below on a phone. */
  beside?: Element | undefined;
  side?: Placement;
  /** Called by Escape, by a press elsewhere, and when the focus goes away. */
  onClose(): void;
  className?: string;
  role?: string;
  children: ReactNode;
}

/** A popover, open while rendered. It focuses `data-autofocus` or its first focusable element, and restores the focus on close. */
export function Popover({
  label,
  at,
  beside,
  side = "start",
  onClose,
  className,
  role = "dialog",
  children,
}: PopoverProps) {
  const element = useRef<HTMLDivElement>(null);
  useRestoreFocus(element);
  useCloseOnBack(onClose);
  usePullToClose(element, onClose, !beside);
  const close = useRef(onClose);
  close.current = onClose;

  useLayoutEffect(() => {
    const popover = element.current;
    if (!popover) return;
    popover.showPopover();
    const put = () => positionElement(popover, anchorRect(beside ?? at), side);
    put();
    const observer = new ResizeObserver(put);
    observer.observe(popover);
    window.addEventListener("resize", put);
    window.visualViewport?.addEventListener("resize", put);
    return () => {
      observer.disconnect();
      window.removeEventListener("resize", put);
      window.visualViewport?.removeEventListener("resize", put);
    };
  }, [at, beside, side]);

  useEffect(() => {
    const popover = element.current;
    if (!popover) return;
    const first =
      popover.querySelector<HTMLElement>("[data-autofocus]") ?? popover.querySelector<HTMLElement>(focusable);
    (first ?? popover).focus({ preventScroll: true });
    const press = (event: PointerEvent) => {
      if (!(event.target instanceof Node) || popover.contains(event.target)) return;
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
    popover.addEventListener("keydown", key);
    return () => {
      document.removeEventListener("pointerdown", press, true);
      popover.removeEventListener("keydown", key);
    };
  }, [at]);

  return (
    // biome-ignore-start lint/a11y: its role is given by whoever opens it, and is an interactive one
    <div
      ref={element}
      className={`float ${beside ? "" : "sheet"} ${className ?? ""}`}
      popover="manual"
      role={role}
      aria-label={label}
      tabIndex={-1}
      // Only a sheet has a backdrop to press (sheet.css).
      onClick={({ target, currentTarget, clientX, clientY }) => {
        const { top, left, right } = currentTarget.getBoundingClientRect();
        if (target === currentTarget && (clientY < top || clientX < left || clientX > right)) onClose();
      }}
      onBlur={(event) => {
        // By Tab beyond its end; a press elsewhere has its own way, and a window that loses the focus keeps it open. What opened it gets
        // the focus when it is pressed, and closes it by its own click.
        const to = event.relatedTarget;
        if (!(to instanceof Node) || event.currentTarget.contains(to)) return;
        if (at instanceof Element && at.contains(to)) return;
        // A script may borrow the focus and hand it back, as when an emoji is inserted.
        queueMicrotask(() => element.current?.contains(document.activeElement) === false && onClose());
      }}
    >
      {children}
    </div>
    // biome-ignore-end lint/a11y: as above
  );
}

export const focusable =
  'a[href], button:not(:disabled), input:not(:disabled), select:not(:disabled), textarea:not(:disabled), [tabindex="0"]';

/** Restores the previous focus on unmount, unless the focus has moved elsewhere. */
export function useRestoreFocus(element: RefObject<HTMLElement>): void {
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
