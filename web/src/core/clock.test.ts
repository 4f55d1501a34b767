import assert from "node:assert/strict";
import test from "node:test";
import { adjustOffset } from "./clock";

test("a clock that agrees with the server is left alone, however slow the response", () => {
  assert.equal(adjustOffset(0, 5000, 5400, 5600), 0);
  assert.equal(adjustOffset(0, 9000, 1000, 40_000), 0);
  assert.equal(adjustOffset(-7, Number.NaN, 0, 1), -7);
});

test("a fast or slow clock is corrected to within a second, and again when it is set right", () => {
  assert.equal(adjustOffset(0, 5000, 125_400, 125_600), -119_400);
  assert.equal(adjustOffset(0, 125_000, 5400, 5600), 119_400);
  assert.equal(adjustOffset(-119_400, 5000, 5400, 5600), -600);
});
