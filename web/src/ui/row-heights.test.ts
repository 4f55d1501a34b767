import assert from "node:assert/strict";
import test from "node:test";
import { rowOffsets, visibleRange } from "./row-heights";

test("the rows between two heights are found, at the ends as well", () => {
  const offsets = rowOffsets([10, 20, 30, 40]);
  assert.deepEqual(offsets, [0, 10, 30, 60, 100]);
  assert.deepEqual(visibleRange(offsets, 0, 15), [0, 2]);
  assert.deepEqual(visibleRange(offsets, 10, 60), [1, 4]);
  assert.deepEqual(visibleRange(offsets, -50, 9), [0, 1]);
  assert.deepEqual(visibleRange(offsets, 90, 900), [3, 4]);
  assert.deepEqual(visibleRange(rowOffsets([]), 0, 100), [0, 0]);
});
