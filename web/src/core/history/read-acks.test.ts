import assert from "node:assert/strict";
import test from "node:test";
import { ApiError } from "../api/api";
import type { HistoryRequests } from "./history-requests";
import { ReadAcks } from "./read-acks";

test("of the acks that an outage has refused, the highest is retried without another one", async () => {
  const refusals: ((error: unknown) => void)[] = [];
  const retried = await new Promise((resolve) => {
    const ack = async (marks: unknown) =>
      refusals.length < 2 ? new Promise((_, reject) => refusals.push(reject)) : resolve(marks);
    const acks = new ReadAcks({ ack } as unknown as HistoryRequests);
    acks.mark("1", "9");
    acks.mark("1", "10");
    // The second call finds nothing to send, and stops the timer.
    acks.flush();
    acks.flush();
    for (const refuse of refusals) refuse(new ApiError(503, 130000, ""));
  });
  assert.deepEqual(retried, [["1", "10"]]);
});

test("a cancelled ack is not sent", () => {
  const sent: unknown[] = [];
  const acks = new ReadAcks({ ack: async (marks: unknown) => sent.push(marks) } as unknown as HistoryRequests);
  acks.mark("1", "9");
  acks.mark("1", "10");
  acks.cancel("1");
  acks.flush();
  assert.deepEqual(sent, [[["1", "9"]]]);
});

test("an ack that was cancelled in flight is not retried", async () => {
  let tries = 0;
  const ack = async () => {
    tries++;
    throw new ApiError(503, 130000, "");
  };
  const acks = new ReadAcks({ ack } as unknown as HistoryRequests);
  acks.mark("1", "9");
  acks.cancel("1");
  await new Promise((resolve) => setTimeout(resolve));
  acks.flush();
  assert.equal(tries, 1);
});

test("cancelling ends only when the ack in flight is answered", async () => {
  const order: string[] = [];
  const ack = () => new Promise((resolve) => setTimeout(() => resolve(order.push("answered"))));
  const acks = new ReadAcks({ ack } as unknown as HistoryRequests);
  acks.mark("1", "9");
  await acks.cancel("2").then(() => order.push("other"));
  await acks.cancel("1").then(() => order.push("cancelled"));
  acks.flush();
  assert.deepEqual(order, ["other", "answered", "cancelled"]);
});
