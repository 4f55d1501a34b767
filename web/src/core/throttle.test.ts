import assert from "node:assert/strict";
import test from "node:test";
import { TokenBucket } from "./throttle";

test("a bucket allows its burst, then one use in each interval, and fills again", () => {
  const bucket = new TokenBucket({ burst: 3, intervalMs: 1000 });
  const waits = (start: number) => {
    let now = start;
    return Array.from({ length: 5 }, () => {
      const wait = bucket.waitAt(now);
      now += wait;
      bucket.take(now);
      return wait;
    });
  };
  assert.deepEqual(waits(50_000), [0, 0, 0, 1000, 1000]);
  assert.deepEqual(waits(60_000), [0, 0, 0, 1000, 1000]);
  assert.deepEqual(waits(0), [1000, 1000, 1000, 1000, 1000]);
});
