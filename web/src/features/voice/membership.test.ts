import assert from "node:assert/strict";
import test from "node:test";
import { Membership, type Signal } from "./membership";

const place = (channel: string) => ({ guild: "g", channel });
const state = (channel: string | null, isOurs = true): Signal => ({ is: "state", guild: "g", channel, isOurs });
const server = (channel: string, token = "t"): Signal => ({ is: "server", place: place(channel), token });
const lost = (code = 0): Signal => ({ is: "lost", code });

/** The deeds of somebody who talks in channel "a". Time passes only by `due`. */
function after(...signals: Signal[]): string[] {
  const membership = new Membership();
  const start: Signal[] = [{ is: "joined", place: place("a") }, state("a"), server("a"), { is: "connected" }];
  for (const signal of start) membership.take(signal, 0);
  let now = 0;
  return signals
    .flatMap((signal) => {
      if (signal.is === "due") now = membership.due;
      return membership.take(signal, now);
    })
    .map((deed) => ("place" in deed ? `${deed.do} ${deed.place.channel}` : deed.do === "end" ? deed.why : deed.do));
}

test("lost media are asked for at once, and a server that is named twice is dialled once", () => {
  assert.deepEqual(after(lost(), server("a"), server("a"), server("a", "u")), ["ask a", "dial a", "dial a"]);
});

test("a dial that fails is repeated only after a pause", () => {
  assert.deepEqual(after(server("a"), lost()), ["dial a"]);
  assert.deepEqual(after(server("a"), lost(), { is: "due" }, server("a")), ["dial a", "ask a", "dial a"]);
});

test("a new session keeps the seat through the old session's last events", () => {
  const signals = [state("a", false), state("a"), state(null, false), server("a")];
  assert.deepEqual(after({ is: "gateway", isNew: true }, ...signals), ["ask a", "dial a"]);
});

test("a moderator's move or disconnect is not undone", () => {
  assert.deepEqual(after(lost(4014), state(null)), ["removed"]);
  assert.deepEqual(after(lost(4014), state("b"), server("b")), ["dial b"]);
  assert.deepEqual(after(server("b"), state("b")), ["dial b"]);
});

test("another device takes the seat without being thrown out", () => {
  assert.deepEqual(after(state("a", false), { is: "gateway", isNew: false }), ["elsewhere"]);
});

test("a refused change of channel leads back", () => {
  assert.deepEqual(after({ is: "joined", place: place("b") }, server("a"), { is: "refused", channel: "b" }), [
    "ask b",
    "ask a",
  ]);
});

test("leaving is repeated until the server has heard it", () => {
  const resumed: Signal = { is: "gateway", isNew: false };
  assert.deepEqual(after({ is: "left" }, resumed, state(null), resumed), ["leave", "left", "leave"]);
});

test("an unreachable server is given up after few tries", () => {
  assert.deepEqual(after(lost(), ...Array<Signal>(25).fill({ is: "due" })).slice(-2), ["leave", "unreachable"]);
});
