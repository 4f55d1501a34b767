import assert from "node:assert/strict";
import test from "node:test";
import { type Input, Membership, type Seat } from "./membership";

const place = (channel: string) => ({ guild: "g", channel });
const state = (channel: string | null, isOurs = true): Input => ({ type: "state", guild: "g", channel, isOurs });
const server = (channel: string, token = "t"): Input => ({ type: "server", place: place(channel), token });
const lost = (code = 0): Input => ({ type: "lost", code });

/** Returns the actions for a user connected to channel "a". Only `timeout` inputs advance the clock. */
function after(...signals: Input[]): string[] {
  return withSeat({ channel: "a" }, ...signals);
}

/** The same, with a main gateway that answers each probe with this seat, or not at all. */
function withSeat(seat: Seat | undefined, ...signals: Input[]): string[] {
  const membership = new Membership();
  const start: Input[] = [{ type: "joined", place: place("a") }, state("a"), server("a"), { type: "connected" }];
  for (const input of start) membership.handle(input, 0);
  let now = 0;
  return signals
    .flatMap((input) => {
      if (input.type === "timeout") now = membership.deadline;
      const actions = membership.handle(input, now);
      return seat && actions[0]?.type === "probe" ? membership.handle({ type: "alive", seat }, now) : actions;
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
  assert.deepEqual(after(lost(), ...Array<Input>(25).fill({ type: "timeout" })).slice(-2), ["leave", "lost"]);
  const joined: Input = { type: "joined", place: place("b") };
  assert.equal(after(joined, ...Array<Input>(15).fill({ type: "timeout" })).at(-1), "unreachable");
});

test("nothing is asked for until the gateway has shown what happened meanwhile", () => {
  const alive: Input = { type: "alive", seat: { channel: "a" } };
  assert.deepEqual(withSeat(undefined, lost(), state(null), alive), ["probe", "removed"]);
  assert.deepEqual(withSeat(undefined, lost(), state("a", false), alive), ["probe", "elsewhere"]);
  assert.deepEqual(withSeat(undefined, lost(), server("a", "u"), alive), ["probe", "connect a"]);
  assert.deepEqual(after(lost(4006), state(null)), ["removed"]);
});

test("a new session takes only a seat that is still this page's", () => {
  const ready: Input = { type: "gateway", isNew: true };
  assert.deepEqual(withSeat("nowhere", ready), ["lost"]);
  assert.deepEqual(withSeat("elsewhere", ready), ["elsewhere"]);
  assert.deepEqual(withSeat({ channel: "b" }, ready), ["request b"]);
  assert.deepEqual(
    withSeat("unavailable", ready, { type: "connected" }, { type: "flags" }, { type: "gateway", isNew: false }),
    [],
  );
});

test("a state that ends during a long outage is a lost call", () => {
  assert.deepEqual(after({ type: "state", guild: "g", channel: null, isOurs: true, silentMs: 30_000 }), ["lost"]);
});

test("a delayed request does not undo a moderator's disconnect", () => {
  assert.deepEqual(after(state(null), state("a"), server("a")), ["removed", "leave"]);
});

test("media that are replaced in place need the gateway only if that fails", () => {
  assert.deepEqual(after({ type: "interrupted" }, { type: "connected" }), []);
  assert.deepEqual(after({ type: "interrupted" }, { type: "timeout" }), ["request a"]);
});
