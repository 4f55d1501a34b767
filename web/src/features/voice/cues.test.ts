import assert from "node:assert/strict";
import test from "node:test";
import { type CallSnapshot, type Cue, cueFor, cueSampleRate, cues, samplesOf } from "./cues";

const session = { guild: "g", channel: "a", status: "connected" } as const;
const room = (others: string[], streamers: string[] = []) => ({ room: { others, streamers } });
const usual: CallSnapshot = { session, isAudience: false, isMuted: false, isDeaf: false, ...room(["ben"]) };

/** The sounds of a change and of its reverse. */
function sounds(change: Partial<CallSnapshot>, always: Partial<CallSnapshot> = {}) {
  const before = { ...usual, ...always };
  return [cueFor({ ...before, ...change }, before), cueFor(before, { ...before, ...change })];
}

test("each change has its sound", () => {
  assert.deepEqual(sounds({ isMuted: true }), ["muted", "unmuted"]);
  assert.deepEqual(sounds({ isMuted: true, isDeaf: true }), ["deafened", "undeafened"]);
  assert.deepEqual(sounds(room(["ben", "cem"])), ["joined", "left"]);
  assert.deepEqual(sounds(room(["ben"], ["ben"])), ["streamStarted", "streamEnded"]);
  assert.deepEqual(sounds({ session: { ...session, status: "connecting" }, ...room([]) }), [undefined, "connected"]);
});

test("an audience, a deafened person and a reloaded list of people hear no arrivals", () => {
  const none = [undefined, undefined];
  assert.deepEqual(sounds(room([]), { isAudience: true }), none);
  assert.deepEqual(sounds(room([]), { isDeaf: true }), none);
  assert.deepEqual(sounds({ room: undefined }), none);
});

test("the sounds are short, distinct, audible and far from clipping", () => {
  const all = (Object.keys(cues) as Cue[]).map(samplesOf);
  assert.equal(new Set(all.map(String)).size, all.length);
  for (const samples of all) {
    const peak = Math.max(...samples);
    assert.ok(samples.length < 1.2 * cueSampleRate && peak > 3000 && peak < 10_000);
    assert.deepEqual([samples[0], samples.at(-1)], [0, 0]);
  }
});
