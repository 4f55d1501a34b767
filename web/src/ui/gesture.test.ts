import assert from "node:assert/strict";
import test from "node:test";
import { directionOf, isComplete, isDoubleTap } from "./gesture";

const at = (x: number, y: number, time = 0) => ({ x, y, time });

test("a direction needs some distance, and a slanted move scrolls", () => {
  const moves = [at(8, 0), at(20, 5), at(-20, 5), at(20, 15), at(-20, -15)];
  assert.deepEqual(
    moves.map((to) => directionOf(at(0, 0), to)),
    [undefined, "right", "left", "down", "up"],
  );
});

test("a swipe counts when it is long or quick, and not when it is taken back", () => {
  const counts = (...path: [x: number, time: number][]) =>
    isComplete(
      "right",
      path.map(([x, time]) => at(x, 0, time)),
      100,
    );
  assert.ok(counts([0, 0], [120, 2000]));
  assert.ok(counts([0, 0], [30, 30], [60, 60]));
  assert.ok(!counts([0, 0], [20, 10]), "too short for a flick");
  assert.ok(!counts([0, 0], [60, 60], [60, 500]), "the finger rested");
  assert.ok(!counts([0, 0], [200, 200], [90, 350], [60, 400]), "taken back");
});

test("a double tap is quick, and on one spot", () => {
  const taps = (x: number, time: number) =>
    [0, 60].map((held) => ({ x: 0, y: 0, time: held })).concat([0, 60].map((held) => ({ x, y: 0, time: time + held })));
  assert.deepEqual([taps(5, 200), taps(60, 200), taps(5, 900), taps(5, 200).slice(2)].map(isDoubleTap), [
    true,
    false,
    false,
    false,
  ]);
});
