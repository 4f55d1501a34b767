import { type KeyboardEvent, type ReactNode, type RefObject, useEffect, useLayoutEffect, useState } from "react";
import type { Id } from "../../core/model/types";
import { useScrollView } from "../../ui/scroll-view";

/** So many pixels above and below the screen are drawn too, and scrolling draws anew in steps of half as many. */
const overscan = 400;

interface GridProps {
  label: string;
  ids: readonly Id[];
  /** Whether more will follow. */
  hasMore: boolean;
  /** The number of columns at a width, the height of a cell and the gap between cells, in pixels. */
  layout(width: number): { columns: number; height: number; gap: number };
  /** The cell whose post is open. It is scrolled to, and stays drawn for the focus to return to. */
  current: Id | undefined;
  /** The cell that gets the focus back, now that no post is open. */
  takeOpened(): Id | undefined;
  render(id: Id): ReactNode;
  scroller: RefObject<HTMLDivElement>;
  initialTop: number;
  onScroll(top: number): void;
  onNearEnd(): void;
  /** Below the last row. */
  children: ReactNode;
}

/** A virtual grid of equal cells. Arrow keys, Home and End move between their links. */
export function Grid(props: GridProps) {
  const { label, ids, hasMore, layout, current, takeOpened, render, scroller, onScroll, onNearEnd, children } = props;
  const [initialTop] = useState(props.initialTop);
  const view = useScrollView(scroller, overscan / 2, { top: initialTop, height: 0 });
  /** Its cell stays drawn, so that scrolling does not lose the focus. */
  const [focused, setFocused] = useState<Id>();
  const [wanted, setWanted] = useState<{ id: Id }>();
  const { columns, height, gap } = layout(view.width);
  const step = height + gap;
  const isMeasured = view.width > 0;
  const first = Math.max(0, Math.floor((view.top - overscan) / step)) * columns;
  const end = Math.ceil((view.top + view.height + overscan) / step) * columns;

  useLayoutEffect(() => {
    if (isMeasured) scroller.current?.scrollTo(0, initialTop);
  }, [scroller, isMeasured, initialTop]);
  useLayoutEffect(() => {
    const link = isMeasured && current ? scroller.current?.querySelector(`[data-post="${current}"]`) : undefined;
    link?.closest("li")?.scrollIntoView({ block: "nearest" });
  }, [scroller, isMeasured, current]);
  useEffect(() => {
    const id = isMeasured && !current && takeOpened();
    if (!id) return;
    setFocused(id);
    setWanted({ id });
  }, [isMeasured, current, takeOpened]);
  useEffect(() => {
    if (isMeasured && hasMore && end + 4 * columns >= ids.length) onNearEnd();
  });
  useLayoutEffect(() => {
    const link = wanted && scroller.current?.querySelector<HTMLElement>(`[data-post="${wanted.id}"]`);
    link?.focus({ preventScroll: true });
    link?.closest("li")?.scrollIntoView({ block: "nearest" });
  }, [scroller, wanted]);

  const move = (event: KeyboardEvent<HTMLElement>) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const now = ids.indexOf(focused ?? "");
    const right = event.currentTarget.closest("[dir=rtl]") ? -1 : 1;
    const targets: Record<string, number> = {
      ArrowDown: now + columns,
      ArrowUp: now - columns,
      ...(columns > 1 && { ArrowRight: now + right, ArrowLeft: now - right }),
      Home: 0,
      End: ids.length - 1,
    };
    const id = ids[targets[event.key] ?? -1];
    if (!id) return;
    event.preventDefault();
    setFocused(id);
    setWanted({ id });
  };

  const scrolled = (element: HTMLElement) => {
    // In a low window the bars above give way.
    if (element.getBoundingClientRect().bottom > innerHeight + 1) element.scrollIntoView({ block: "nearest" });
    onScroll(element.scrollTop);
  };

  const drawn = ids.flatMap((id, index) =>
    (index >= first && index < end) || id === focused || id === current ? { id, index } : [],
  );
  return (
    <div ref={scroller} className="forum-grid" onScroll={({ currentTarget }) => scrolled(currentTarget)}>
      <ul aria-label={label} style={{ height: Math.ceil(ids.length / columns) * step }} onKeyDown={move}>
        {isMeasured &&
          drawn.map(({ id, index }) => (
            <li
              key={id}
              aria-setsize={hasMore ? -1 : ids.length}
              aria-posinset={index + 1}
              style={{
                top: Math.floor(index / columns) * step,
                insetInlineStart: `calc((100% + ${gap}px) * ${(index % columns) / columns})`,
                width: `calc((100% + ${gap}px) / ${columns} - ${gap}px)`,
                height,
              }}
              onFocus={() => setFocused(id)}
            >
              {render(id)}
            </li>
          ))}
      </ul>
      {children}
    </div>
  );
}
