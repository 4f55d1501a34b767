import assert from "node:assert/strict";
import test from "node:test";
import { expiries, expiryTime } from "./expiry";

test("a status ends when it was said to", () => {
  const now = new Date(2026, 11, 17, 18, 30).getTime();
  assert.deepEqual(
    expiries.map((end) => expiryTime(end, now)),
    [null, now + 1_800_000, now + 3_600_000, now + 14_400_000, new Date(2026, 11, 18).getTime()],
  );
});
