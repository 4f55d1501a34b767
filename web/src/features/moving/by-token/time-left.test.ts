import assert from "node:assert/strict";
import test from "node:test";
import { roundTimeLeft } from "./time-left";

test("the time left is no more exact than its estimate", () => {
  assert.deepEqual([0, 59, 61, 5400, 7201].map(roundTimeLeft), [60, 60, 120, 5400, 10_800]);
});
