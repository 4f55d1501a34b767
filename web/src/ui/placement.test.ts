import assert from "node:assert/strict";
import test from "node:test";
import { computePosition } from "./placement";

const space = { width: 1000, height: 600 };
const box = { left: 400, top: 300, width: 100, height: 20 };

test("something floats on the wanted side when there is room, else on the other", () => {
  assert.deepEqual(computePosition({ width: 60, height: 30 }, box, "above", space), { left: 420, top: 264 });
  assert.deepEqual(computePosition({ width: 60, height: 30 }, { ...box, top: 10 }, "above", space), {
    left: 420,
    top: 36,
  });
  assert.deepEqual(computePosition({ width: 200, height: 280 }, box, "start", space), { left: 400, top: 14 });
  assert.deepEqual(computePosition({ width: 200, height: 100 }, { ...box, left: 850 }, "beside", space), {
    left: 644,
    top: 300,
  });
});

test("edges follow the direction of writing", () => {
  const size = { width: 200, height: 100 };
  assert.equal(computePosition(size, box, "start", space).left, 400);
  assert.equal(computePosition(size, box, "start", space, true).left, 300);
  assert.equal(computePosition(size, box, "end", space).left, 300);
  assert.equal(computePosition(size, box, "beside", space, true).left, 194);
});

test("nothing leaves a window that it fits into", () => {
  for (const side of ["above", "below", "start", "end", "beside"] as const) {
    for (const left of [0, 470, 930]) {
      for (const top of [0, 290, 580]) {
        const at = computePosition({ width: 700, height: 400 }, { left, top, width: 70, height: 20 }, side, space);
        assert(at.left >= 8 && at.left + 700 <= 992 && at.top >= 8 && at.top + 400 <= 592, `${side} ${left} ${top}`);
      }
    }
  }
});
