import assert from "node:assert/strict";
import test from "node:test";
import { FileRetry } from "./file-retry";

/** The server gives these statuses in turn, and then repeats the last. 0 is a network error. */
function retryWith(...statuses: number[]) {
  const pauses: number[] = [];
  const sleep = async (pause: number) => void pauses.push(pause);
  const head = async () => {
    const status = statuses.length > 1 ? statuses.shift() : statuses[0];
    return status ? new Response(null, { status }) : undefined;
  };
  const retry = new FileRetry("/sun.png", sleep, head);
  return { pauses, next: (signal = new AbortController().signal) => retry.next(signal) };
}

test("a file is tried again once the network and the server are back", async () => {
  const { next, pauses } = retryWith(0, 503, 429, 200);
  assert.equal(await next(), true);
  assert.equal(pauses.length, 4);
});

test("a file that is gone is asked for once", async () => {
  const { next, pauses } = retryWith(404);
  assert.equal(await next(), false);
  assert.equal(pauses.length, 1);
});

test("a HEIC picture is tried again only when the server has converted it", async () => {
  const types = ["image/heic", "image/heic", "image/webp"];
  const head = async () => new Response(null, { headers: { "Content-Type": types.shift() ?? "" } });
  assert.equal(await new FileRetry("/sun.heic", async () => {}, head).next(new AbortController().signal), true);
  assert.deepEqual(types, []);
});

test("the pauses grow and end, whether the question fails or only the download", async () => {
  for (const status of [0, 200]) {
    const { next, pauses } = retryWith(status);
    while (await next());
    assert.deepEqual(
      pauses.map((pause) => Math.floor(Math.log2(pause / 1000))),
      [0, 1, 2, 3, 4, 5, 6, 7],
    );
  }
});

test("a file that nobody shows any more is not tried again", async () => {
  assert.equal(await retryWith(200).next(AbortSignal.abort()), false);
});
