import assert from "node:assert/strict";
import test from "node:test";
import { ApiError } from "../../core/api/api";
import { sendInTurn } from "./in-turn";

/** Sends three items to a server that gives these answers first. Returns what happened, in order. */
async function play(failures: (ApiError | undefined)[], width = 1): Promise<string[]> {
  const log: string[] = [];
  const send = async (item: string) => {
    log.push(item);
    const failure = failures.shift();
    if (failure) throw failure;
  };
  const sleep = async (milliseconds: number) => void (milliseconds > 100 && log.push(`${milliseconds} ms`));
  await sendInTurn(["a", "b", "c"], send, () => {}, { width, sleep }).catch((error) =>
    log.push(`failed ${error.status}`),
  );
  return log;
}

const limited = new ApiError(429, 0, "", {}, 1.5);

test("a rate limited request is repeated after the time that the server names", async () => {
  assert.deepEqual(await play([undefined, limited]), ["a", "b", "1500 ms", "b", "c"]);
  assert.deepEqual(await play([limited], 2), ["a", "b", "1500 ms", "a", "c"]);
});

test("another failure ends the run, and so does a rate limit without end", async () => {
  assert.deepEqual(await play([undefined, new ApiError(403, 50013, "")]), ["a", "b", "failed 403"]);
  const log = await play(Array(99).fill(limited));
  assert.deepEqual([log.filter((one) => one === "a").length, log.at(-1)], [10, "failed 429"]);
});

test("a failure is reported only when no other request is waiting", async () => {
  assert.deepEqual(await play([limited, new ApiError(403, 50013, "")], 2), ["a", "b", "1500 ms", "a", "failed 403"]);
});
