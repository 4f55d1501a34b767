import assert from "node:assert/strict";
import test from "node:test";
import { ApiError } from "./api";
import { retryShed } from "./rate-limit";

async function pausesAfter(error: ApiError): Promise<number[]> {
  const pauses: number[] = [];
  const sleep = async (milliseconds: number) => void pauses.push(milliseconds);
  const now = () => pauses.reduce((sum, pause) => sum + pause, 0);
  const send = () => Promise.reject(error);
  await assert.rejects(retryShed(send, sleep, now), error);
  return pauses;
}

test("a shed read is retried after growing pauses with jitter, and fails in the end", async (context) => {
  const { random } = Math;
  context.after(() => void Object.assign(Math, { random }));
  Math.random = () => 0.25;
  assert.deepEqual(await pausesAfter(new ApiError(503, 130_000, "", {}, 1)), [1250, 2500, 5000]);
  assert.deepEqual(await pausesAfter(new ApiError(403, 50_001, "")), []);
});
