import assert from "node:assert/strict";
import test from "node:test";
import { Pace } from "./render-throttle";

function after(...durations: number[]): Pace {
  const pace = new Pace();
  for (const duration of durations) pace.drew(1000 - duration, 1000);
  return pace;
}

test("only a flood that the machine cannot keep up with waits", () => {
  assert.equal(after(17, 17, 17, 17, 17).pause(1001), 0);
  assert.equal(after(60, 60).pause(1001), 0);
  assert.equal(after(60, 60, 60, 60).pause(1001), 480);
  assert.equal(after(60, 60, 60, 500).pause(1001), 750);
  assert.equal(after(60, 60, 60, 60).pause(2000), 0);
  assert.equal(after(60, 60, 60, 60, 17).pause(1001), 0);
});
