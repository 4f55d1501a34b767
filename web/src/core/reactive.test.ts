import assert from "node:assert/strict";
import test from "node:test";
import { batch, Cell, Computed, shallowEqual } from "./reactive";
import { Table } from "./store/table";

test("a computed value follows what it reads, and only that", () => {
  const which = new Cell<"a" | "b">("a");
  const a = new Cell(1);
  const b = new Cell(10);
  let runs = 0;
  const shown = new Computed(() => {
    runs += 1;
    return which.get() === "a" ? a.get() : b.get();
  });
  let told = 0;
  const end = shown.subscribe(() => {
    told += 1;
    shown.get();
  });
  b.set(11);
  assert.equal(told, 0);
  a.set(2);
  assert.deepEqual([shown.get(), told], [2, 1]);
  which.set("b");
  a.set(3);
  assert.deepEqual([shown.get(), told, runs], [11, 2, 3]);
  end();
  b.set(12);
  assert.deepEqual([shown.get(), told], [12, 2]);
});

test("watchers hear once of many changes, and a table tells the key's watchers alone", () => {
  const people = new Table<string>();
  const names = new Computed(() => [...people.values()], shallowEqual);
  let all = 0;
  let one = 0;
  names.subscribe(() => {
    all += 1;
  });
  new Computed(() => people.get("2")).subscribe(() => {
    one += 1;
  });
  batch(() => {
    people.put("1", "ada");
    people.put("3", "tom");
  });
  assert.deepEqual([all, one], [1, 0]);
  people.put("2", "lin");
  people.delete("1");
  assert.deepEqual([all, one, names.get()], [3, 1, ["tom", "lin"]]);
});

test("a sum over many computed values notifies once for a batch", () => {
  const cells = Array.from({ length: 100 }, () => new Cell(0));
  const doubles = cells.map((cell) => new Computed(() => 2 * cell.get()));
  const sum = new Computed(() => doubles.reduce((total, one) => total + one.get(), 0));
  const seen: number[] = [];
  sum.subscribe(() => seen.push(sum.get()));
  batch(() => {
    for (const cell of cells) cell.set(1);
  });
  assert.deepEqual(seen, [200]);
});
