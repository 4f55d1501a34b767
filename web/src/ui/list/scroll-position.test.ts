import assert from "node:assert/strict";
import test from "node:test";
import { random } from "../../../test/random";
import { maxRows, ScrollPosition } from "./scroll-position";

/** A list whose rows are named by numbers, in a view of 500 pixels. Row n is 20 + 7n mod 60 pixels high, once it was in the page. */
class Page {
  readonly list: ScrollPosition<number>;
  readonly grown = new Map<number, number>();
  rows: readonly number[] = [];

  constructor(rows: readonly number[], start?: ConstructorParameters<typeof ScrollPosition>[1]) {
    this.list = new ScrollPosition<number>(String, start);
    this.list.setView(500);
    this.show(rows);
  }

  height(row: number): number {
    return 20 + ((((row * 7) % 60) + 60) % 60) + (this.grown.get(row) ?? 0);
  }

  show(rows: readonly number[], hasEnd = true): void {
    this.rows = rows;
    this.list.setRows(rows, hasEnd);
    this.draw();
  }

  /** Mimics the driver before each paint: measures the rows that came into the page, until no new ones come. */
  draw(): void {
    for (let round = 0; round < 20; round += 1) {
      const inPage = this.inPage();
      this.list.measure(inPage.map((row) => [String(row), this.height(row)] as const));
      if (this.inPage().every((row, index) => row === inPage[index])) return;
    }
    assert.fail("the rows in the page do not come to rest");
  }

  inPage(): number[] {
    return this.list.ranges().flatMap(({ first, last }) => this.rows.slice(first, last + 1));
  }

  scroll(by: number): void {
    this.list.scrolled(this.list.scrollTop + by);
    this.draw();
  }

  /** Where a row shows: the distance of its beginning from the upper edge of the view. */
  y(row: number): number {
    const index = this.list.rows.index(String(row));
    assert.ok(index !== undefined, `row ${row} is there`);
    return this.list.rows.start(index) - this.list.scrollTop - this.list.deferredOffset;
  }

  endGap(): number {
    return this.list.rows.total - this.list.scrollTop - this.list.deferredOffset - 500;
  }
}

const range = (from: number, to: number) => Array.from({ length: to - from }, (_, index) => from + index);

test("older rows that come in above move nothing in the view", () => {
  const page = new Page(range(1000, 1100));
  page.scroll(-2000);
  const seen = page.rows[page.list.viewport().first] as number;
  const before = page.y(seen);
  page.show(range(950, 1100));
  assert.equal(page.y(seen), before);
  page.show(range(0, 1100));
  assert.equal(page.y(seen), before);
});

test("a row that grows above the view moves nothing in it; one that grows below the edge moves only what follows", () => {
  const page = new Page(range(0, 300));
  page.scroll(-3000);
  const { first } = page.list.viewport();
  const before = page.y(first + 1);
  page.grown.set(first - 2, 240);
  page.draw();
  assert.equal(page.y(first + 1), before);
  // The first row begins above the edge: what follows it stays as well.
  page.grown.set(first, 70);
  page.draw();
  assert.equal(page.y(first + 1), before);
  page.grown.set(first + 2, 90);
  page.draw();
  assert.deepEqual([page.y(first + 1), page.y(first)], [before, before - page.height(first)]);
  // Of a row that fills the view, the beginning stays.
  page.grown.set(first + 1, 900);
  page.draw();
  page.scroll(page.y(first + 1) + 100);
  page.grown.set(first + 1, 1_200);
  page.draw();
  assert.equal(page.y(first + 1), -100);
});

test("a reader at the end stays there, whatever comes or grows; one who went up stays with the row", () => {
  const page = new Page(range(0, 100));
  assert.equal(page.endGap(), 0);
  page.show(range(0, 130));
  page.grown.set(128, 500);
  page.draw();
  page.list.setView(320);
  page.list.setView(500);
  assert.deepEqual([page.endGap(), page.list.anchor], [0, "end"]);

  // The first pixel up counts, although the end is near: a busy channel must not pull the hand back.
  page.scroll(-4);
  const before = page.y(128);
  page.show(range(0, 131));
  assert.equal(page.y(128), before);
  page.scroll(page.endGap() - 6);
  page.show(range(0, 140));
  assert.equal(page.endGap(), 0);
});

test("where the browser moves the scroller because there is less to scroll, the reader is still at the end", () => {
  const page = new Page(range(0, 100));
  // The last row has become lower, and nobody has measured it yet.
  assert.equal(page.list.scrolled(page.list.scrollTop - 40, true), false);
  assert.equal(page.list.anchor, "end");
});

test("the end of a piece is no end: newer rows that load there do not pull the reader along", () => {
  const page = new Page(range(0, 100));
  page.show(range(0, 101), false);
  const before = page.y(99);
  page.show(range(0, 150), false);
  assert.equal(page.y(99), before);
  // The last page had nothing more in it: the reader is at the end, and follows from here on.
  page.scroll(page.endGap());
  page.show(page.rows.slice(), true);
  page.show(range(0, 151), true);
  assert.equal(page.endGap(), 0);
});

test("when the row that held the place is deleted, its neighbours stay where they are", () => {
  const page = new Page(range(0, 300));
  page.scroll(-3000);
  const { first } = page.list.viewport();
  const before = page.y(first + 1);
  page.show(page.rows.filter((row) => row !== first));
  assert.equal(page.y(first + 1), before);
  page.show([7777]);
  assert.equal(page.list.anchor, "end");
});

test("a place is a row and a distance, and is found again after other heights and other rows", () => {
  const page = new Page(range(0, 500));
  page.scroll(-4321);
  const { anchor } = page.list;
  assert.ok(anchor !== "end");
  const row = Number(anchor.key);
  const y = page.y(row);
  const later = new Page(range(row - 25, row + 25), anchor);
  assert.equal(later.y(row), y);
  later.list.endJump();
  assert.deepEqual(later.list.anchor, anchor);
});

test("a jump puts its target into the middle, whatever was guessed of the rows before it, and is under way until it has arrived", () => {
  const page = new Page(range(0, 5000));
  page.list.scrollTo({ key: "2500", share: 0.5 });
  page.draw();
  assert.equal(page.y(2500), (500 - page.height(2500)) / 2);
  assert.equal(page.list.scrolled(12), false);
  assert.ok(page.list.isJumping);
  page.list.endJump();
  assert.ok(!page.list.isJumping);
  // So near the end, the end is what one gets.
  page.list.scrollTo({ key: "4999", share: 0.5 });
  page.draw();
  page.list.endJump();
  assert.deepEqual([page.endGap(), page.list.anchor], [0, "end"]);
});

test("a jump waits for rows that are still to come", () => {
  const page = new Page(range(900, 1000), { key: "40", share: 0 });
  assert.ok(page.list.isJumping);
  page.show(range(0, 100), false);
  assert.equal(page.y(40), 0);
});

test("while the scroller must not be written to, corrections are owed and nothing moves; they are paid at rest", () => {
  const page = new Page(range(1000, 1100));
  page.scroll(-1500);
  page.list.hold();
  const seen = page.rows[page.list.viewport().first] as number;
  const before = page.y(seen);
  const written = page.list.scrollTop;
  page.show(range(900, 1100));
  assert.deepEqual([page.list.scrollTop, page.y(seen)], [written, before]);
  assert.ok(page.list.deferredOffset > 1000);
  // The momentum goes on, measured by a scroller that knows nothing of the debt.
  page.scroll(-100);
  assert.equal(page.y(seen), before + 100);
  page.list.release();
  assert.deepEqual([page.list.deferredOffset, page.y(seen)], [0, before + 100]);
  assert.ok(page.list.scrollTop > written);
});

test("a list shorter than its view stands at the bottom of it", () => {
  const page = new Page([0, 1]);
  assert.deepEqual([page.list.scrollTop, page.endGap()], [0, 0]);
  assert.equal(page.y(0), 500 - page.height(0) - page.height(1));
  assert.deepEqual(page.list.viewport(), { first: 0, read: 1, atEnd: true });
});

test("at most 200 rows are in the page, the seen ones among them, and gaps stand for all others", () => {
  const page = new Page(range(0, 50_000));
  page.list.setView(20_000);
  page.draw();
  assert.ok(page.inPage().length <= maxRows);
  page.list.setView(500);
  page.list.scrollTo({ key: "30000", share: 0 });
  page.draw();
  const held = page.list.ranges(["3", "30001", "49999", "gone"]);
  assert.deepEqual([held.length, held[0]?.first, held[0]?.last, held[2]?.last], [3, 3, 3, 49_999]);
  let height = page.list.gapAfter(held);
  for (const { gap, first, last } of held) {
    height += gap;
    for (let index = first; index <= last; index += 1) height += page.list.rows.height(index);
  }
  assert.ok(Math.abs(height - page.list.rows.total) < 0.01);
});

test("a row counts as read when its end has shown, or when it fills half of the view", () => {
  const page = new Page(range(0, 100));
  page.scroll(-page.height(99) + 1);
  assert.equal(page.list.viewport().read, 98);
  page.grown.set(99, 4000);
  page.draw();
  page.scroll(300);
  assert.equal(page.list.viewport().read, 99);
});

test("whatever happens in whatever order, the row that holds the place stays where it is", () => {
  const any = random(1);
  const page = new Page(range(0, 200));
  let [first, last] = [0, 200];
  for (let round = 0; round < 3_000; round += 1) {
    if (any(4) === 0) page.scroll(any(3_000) - 1_500);
    const { anchor } = page.list;
    if (anchor === "end") assert.ok(Math.abs(page.endGap()) < 0.01);
    const row = anchor === "end" ? undefined : Number(anchor.key);
    const before = row === undefined ? 0 : page.y(row);
    const action = any(6);
    if (action === 0) first -= any(50);
    else if (action === 1) last += any(5);
    else if (action === 2) page.grown.set(page.rows[any(page.rows.length)] ?? 0, any(300));
    else if (action === 3) page.list.hold();
    else if (action === 4) page.list.release();
    else first = Math.max(first, last - 400);
    if (action !== 2) page.show(range(first, last));
    const onTop = row !== undefined && page.rows.includes(row);
    page.draw();
    const atEdge =
      page.list.anchor === "end" || page.list.rows.at(page.list.scrollTop + page.list.deferredOffset) === 0;
    if (onTop && !atEdge) assert.ok(Math.abs(page.y(row) - before) < 0.01, `round ${round}, deed ${action}`);
  }
});

test("a keyboard that comes and goes leaves the lowest rows in place", () => {
  for (const above of [8, 150, 900]) {
    const page = new Page(range(0, 100));
    page.scroll(-above);
    const row = page.list.viewport().read;
    const y = page.y(row);
    for (const height of [200, 500]) {
      page.list.setView(height, true);
      page.draw();
      assert.equal(height - page.y(row), 500 - y);
      assert.equal(page.list.viewport().atEnd, false);
    }
    if (above === 8) assert.equal(row, 99);
  }
});
