// The page that test/bench_list.py measures: a channel of many messages, drawn by the virtual list or plainly, each message in the page.
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { createRoot } from "react-dom/client";
import "../src/app/style.css";
import { VirtualList } from "../src/ui/list/list";

interface Row {
  readonly key: string;
  readonly text: string;
}

const wishes = new URLSearchParams(location.search);
const words = "the hut has nine places left and the snow on the southern ridge is firm until noon".split(" ");

function row(index: number): Row {
  const length = 4 + ((index * 31) % 60);
  return {
    key: `m${index}`,
    text: Array.from({ length }, (_, place) => words[(index * 7 + place * 5) % words.length]).join(" "),
  };
}

function Message({ row }: { row: Row }) {
  return (
    <article className="message" data-focus tabIndex={-1}>
      <span className="face normal hue3" />
      <div>
        <div className="who">
          <b>Jonas</b> <time>17:04</time>
        </div>
        <div className="text">{row.text}</div>
      </div>
    </article>
  );
}

/** The plain way: all rows in the page, and the browser's own anchoring; at the end, the page scrolls after each new one. */
function Plain({ rows }: { rows: readonly Row[] }) {
  const scroller = useRef<HTMLDivElement>(null);
  const atEnd = useRef(true);
  // biome-ignore lint/correctness/useExhaustiveDependencies: new rows are what moves the end
  useLayoutEffect(() => {
    if (atEnd.current && scroller.current) scroller.current.scrollTop = scroller.current.scrollHeight;
  }, [rows]);
  return (
    <div
      ref={scroller}
      role="log"
      className="plain"
      style={{ flex: 1, minHeight: 0, overflow: "auto" }}
      onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
        atEnd.current = scrollHeight - scrollTop - clientHeight < 16;
      }}
    >
      {rows.map((row) => (
        <div key={row.key} data-row={row.key} style={{ display: "flow-root" }}>
          <Message row={row} />
        </div>
      ))}
    </div>
  );
}

const keyOf = (row: Row) => row.key;
const draw = (row: Row) => <Message row={row} />;

function Channel() {
  const [rows, setRows] = useState(() =>
    Array.from({ length: Number(wishes.get("rows") ?? 50_000) }, (_, i) => row(i)),
  );
  useEffect(() => {
    const perSecond = Number(wishes.get("rate") ?? 200);
    let last = performance.now();
    let due = 0;
    let frame = 0;
    const add = (now: number) => {
      due += ((now - last) / 1000) * perSecond;
      last = now;
      const count = Math.floor(due);
      due -= count;
      if (count > 0) {
        setRows((rows) => [...rows, ...Array.from({ length: count }, (_, index) => row(rows.length + index))]);
      }
      frame = requestAnimationFrame(add);
    };
    frame = requestAnimationFrame(add);
    return () => cancelAnimationFrame(frame);
  }, []);
  return (
    <main className="page" style={{ height: "100vh" }}>
      {wishes.has("plain") ? (
        <Plain rows={rows} />
      ) : (
        <VirtualList label="Messages" rows={rows} keyOf={keyOf} hasEnd render={draw} />
      )}
    </main>
  );
}

const root = document.getElementById("root");
if (root) createRoot(root).render(<Channel />);
