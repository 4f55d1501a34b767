import assert from "node:assert/strict";
import test from "node:test";
import { RenderThrottle } from "./render-throttle";

function after(...durations: number[]): RenderThrottle {
  const throttle = new RenderThrottle();
  for (const duration of durations) throttle.renderEnded(1000 - duration, 1000);
  return throttle;
}

test("only a flood that the machine cannot keep up with waits", () => {
  assert.equal(after(17, 17, 17, 17, 17).delay(1001), 0);
  assert.equal(after(60, 60).delay(1001), 0);
  assert.equal(after(60, 60, 60, 60).delay(1001), 480);
  assert.equal(after(60, 60, 60, 500).delay(1001), 750);
  assert.equal(after(60, 60, 60, 60).delay(2000), 0);
  assert.equal(after(60, 60, 60, 60, 17).delay(1001), 0);
});
