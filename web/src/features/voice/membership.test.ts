import assert from "node:assert/strict";
import test from "node:test";
import { type Input, Membership } from "./membership";

const place = (channel: string) => ({ guild: "g", channel });
const state = (channel: string | null, isOurs = true): Input => ({ type: "state", guild: "g", channel, isOurs });
const server = (channel: string, token = "t"): Input => ({ type: "server", place: place(channel), token });
const lost = (code = 0): Input => ({ type: "lost", code });

/** Returns the actions for a user connected to channel "a". Only `timeout` inputs advance the clock. */
function after(...signals: Input[]): string[] {
  const membership = new Membership();
  const start: Input[] = [{ type: "joined", place: place("a") }, state("a"), server("a"), { type: "connected" }];
  for (const input of start) membership.handle(input, 0);
  let now = 0;
  return signals
    .flatMap((input) => {
      if (input.type === "timeout") now = membership.deadline;
      return membership.handle(input, now);
    })
    .map((action) =>
      "place" in action ? `${action.type} ${action.place.channel}` : action.type === "end" ? action.why : action.type,
    );
}

test("lost media are asked for at once, and a server that is named twice is dialled once", () => {
  assert.deepEqual(after(lost(), server("a"), server("a"), server("a", "u")), ["request a", "connect a", "connect a"]);
});

test("a dial that fails is repeated only after a pause", () => {
  assert.deepEqual(after(server("a"), lost()), ["connect a"]);
  assert.deepEqual(after(server("a"), lost(), { type: "timeout" }, server("a")), [
    "connect a",
    "request a",
    "connect a",
  ]);
});

test("a new session keeps the seat through the old session's last events", () => {
  const signals = [state("a", false), state("a"), state(null, false), server("a")];
  assert.deepEqual(after({ type: "gateway", isNew: true }, ...signals), ["request a", "connect a"]);
});

test("a moderator's move or disconnect is not undone", () => {
  assert.deepEqual(after(lost(4014), state(null)), ["removed"]);
  assert.deepEqual(after(lost(4014), state("b"), server("b")), ["connect b"]);
  assert.deepEqual(after(server("b"), state("b")), ["connect b"]);
});

test("another device takes the seat without being thrown out", () => {
  assert.deepEqual(after(state("a", false), { type: "gateway", isNew: false }), ["elsewhere"]);
});

test("a refused change of channel leads back", () => {
  assert.deepEqual(after({ type: "joined", place: place("b") }, server("a"), { type: "refused", channel: "b" }), [
    "request b",
    "request a",
  ]);
});

test("leaving is repeated until the server has heard it", () => {
  const resumed: Input = { type: "gateway", isNew: false };
  assert.deepEqual(after({ type: "left" }, resumed, state(null), resumed), ["leave", "left", "leave"]);
});

test("an unreachable server is given up after few tries", () => {
  assert.deepEqual(after(lost(), ...Array<Input>(25).fill({ type: "timeout" })).slice(-2), ["leave", "unreachable"]);
});
