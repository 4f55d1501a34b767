import assert from "node:assert/strict";
import test from "node:test";
import type { Auth } from "../api/http";
import { Gateway } from "./gateway";
import { Op } from "./payloads";

test("a response does not overtake the events that wait for the next frame", async (context) => {
  let receive = (_: object[]) => {};
  class WebSocket {
    set onmessage(take: (event: { data: string }) => void) {
      receive = (payloads) => take({ data: JSON.stringify(payloads) });
    }
    send() {}
    close() {}
  }
  const page = { WebSocket, location: { origin: "" }, document: { hidden: false }, performance: { now: () => 1000 } };
  const former = Object.fromEntries(Object.keys(page).map((name) => [name, Reflect.get(globalThis, name)]));
  Object.assign(globalThis, page);
  const seen: string[] = [];
  const gateway = new Gateway({
    auth: { ensureFresh: async () => {} } as Auth,
    dispatch: (t) => seen.push(t),
    onLoggedOut() {},
    onIdentify: () => [],
  });
  context.after(() => {
    gateway.stop();
    Object.assign(globalThis, former);
  });
  gateway.start();
  await Promise.resolve();
  receive([
    { op: Op.hello, d: { heartbeat_interval: 40_000, requests: true } },
    { op: Op.dispatch, s: 1, t: "READY", d: { session_id: "a" } },
  ]);
  const response = gateway.request({});
  receive([
    { op: Op.dispatch, s: 2, t: "MESSAGE_REACTION_ADD", d: {} },
    { op: Op.response, d: { nonce: "request 1", status: 200 } },
  ]);
  assert.deepEqual(seen, ["READY"]);
  assert.equal((await response)?.status, 200);
  assert.deepEqual(seen, ["READY", "MESSAGE_REACTION_ADD"]);
});
