import assert from "node:assert/strict";
import test from "node:test";
import { FakeChannel } from "../test/channel";
import { HistoryRequests } from "./history-requests";

const cursor = { id: "1", after_seq: 0, epoch: 1 };

test("only a change of channels goes over the socket", async () => {
  const channel = new FakeChannel();
  const requests = new HistoryRequests(channel.api, async (sent) => ({ status: 200, body: { sent } }));
  assert.deepEqual(await requests.page("1", {}, 5), { sent: { type: "messages", channel_id: "1", limit: 5 } });
  assert.deepEqual(await requests.ack([["1", "2"]]), { sent: { type: "ack", channel_id: "1", message_id: "2" } });
  assert.deepEqual(await requests.logs([cursor]), [
    { id: "1", sent: { type: "events", channel_id: "1", after_seq: 0, epoch: 1 } },
  ]);
  assert.deepEqual(channel.requests, []);
  await requests.page("1", { before: "9" }, 5);
  await requests.logs([cursor, { ...cursor, id: "2" }]);
  assert.deepEqual(channel.requests, ["/channels/1/messages", "/channels/events"]);
});

test("what fails on the socket is left to REST", async () => {
  for (const response of [undefined, { status: 413 }, { status: 503, retry_after: 0.001 }]) {
    const channel = new FakeChannel();
    channel.write("a");
    const requests = new HistoryRequests(channel.api, async () => response);
    assert.equal((await requests.page("1", {}, 5))[0]?.content, "a");
    await requests.ack([["1", "2"]]);
    assert.deepEqual(channel.acks, ["2"]);
  }
});
