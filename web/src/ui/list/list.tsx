import {
  type KeyboardEvent,
  type ReactNode,
  type Ref,
  useImperativeHandle,
  useLayoutEffect,
  useReducer,
  useRef,
  useState,
} from "react";
import { flushSync } from "react-dom";
import { ListDriver } from "./driver";
import type { ScrollAnchor, ScrollTarget, Viewport } from "./scroll-position";

export interface ListHandle {
  scrollTo(target: ScrollTarget | "end"): void;
  focus(key: string): void;
  /** Scrolls by a screen, as the page keys do. */
  page(by: -1 | 1): void;
}

interface VirtualListProps<Row> {
  /** The list's name for screen readers. */
  label: string;
  rows: readonly Row[];
  /** A name for each row that never changes, and that no other row has. */
  keyOf(row: Row): string;
  /** Whether the last row is the last there is: then a reader at the end stays there when others come. */
  hasEnd: boolean;
  /** Where it stands at first; the end, unless told. */
  start?: ScrollTarget | undefined;
  /** Draws a row. An element with `data-focus` in it is what the arrow keys go to. */
  render(row: Row, index: number): ReactNode;
  /** Receives the visible range, but not during a jump. */
  onViewport?: ((viewport: Viewport, anchor: ScrollAnchor) => void) | undefined;
  ref?: Ref<ListHandle>;
}

/**
 * A virtual list with measured row heights and at most 200 mounted rows. Changes outside the viewport move nothing in it. Screen readers
 * are not told of rows that mount and unmount, so the caller announces new ones.
 */
export function VirtualList<Row>({
  label,
  rows,
  keyOf,
  hasEnd,
  start,
  render,
  onViewport,
  ref,
}: VirtualListProps<Row>) {
  const [driver] = useState(() => new ListDriver(keyOf, start));
  const [, draw] = useReducer((count: number) => count + 1, 0);
  const scroller = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLDivElement>(null);

  driver.position.setRows(rows, hasEnd);

  useLayoutEffect(() => {
    if (!scroller.current || !content.current) return;
    return driver.start(scroller.current, content.current);
  }, [driver]);
  useLayoutEffect(() => {
    driver.rerender = (now) => (now ? flushSync(draw) : draw());
    driver.onViewport = (viewport, anchor) => onViewport?.(viewport, anchor);
    driver.afterRender();
  });
  useImperativeHandle(ref, () => driver, [driver]);

  const step = (event: KeyboardEvent<HTMLDivElement>) => {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || !(event.target instanceof Element)) return;
    const inRow = event.target.hasAttribute("data-focus");
    if (!inRow && event.target !== event.currentTarget) return;
    const now = inRow ? driver.position.rows.index(driver.rowOf(event.target) ?? "") : undefined;
    const last = rows.length - 1;
    let next: number;
    if (event.key === "ArrowUp") next = now === undefined ? Math.max(0, driver.position.viewport().read) : now - 1;
    else if (event.key === "ArrowDown") next = now === undefined ? driver.position.viewport().first : now + 1;
    else if (event.key === "Home" && inRow) next = 0;
    else if (event.key === "End" && inRow) next = last;
    else return;
    event.preventDefault();
    if (next >= 0 && next <= last) driver.focus(driver.position.rows.key(next));
  };

  const ranges = driver.ranges();
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls can be reached by keyboard
    <div ref={scroller} className="list" role="log" aria-label={label} aria-live="off" tabIndex={0} onKeyDown={step}>
      <div ref={content}>
        {ranges.flatMap(({ gap, first, last }) => [
          gap > 0 && <Spacer key={`gap before ${driver.position.rows.key(first)}`} height={gap} />,
          ...rows.slice(first, last + 1).map((row, index) => (
            <div key={keyOf(row)} className="row" data-row={keyOf(row)}>
              {render(row, first + index)}
            </div>
          )),
        ])}
        <Spacer key="gap at the end" height={driver.position.gapAfter(ranges)} />
      </div>
    </div>
  );
}

function Spacer({ height }: { height: number }) {
  return <div style={{ height }} />;
}
