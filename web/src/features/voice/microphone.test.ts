import assert from "node:assert/strict";
import test from "node:test";
import { type GateOptions, NoiseGate } from "./gate";
import { defaultVoiceSettings, gateOptions, minThreshold, parseVoiceSettings, shouldReopen } from "./settings";
import { Silero } from "./speech/silero";

/** Returns a function that sends a square wave through one gate, and returns the output's magnitudes. */
function gateWith(options: GateOptions) {
  const gate = new NoiseGate(48_000);
  gate.options = options;
  return (amplitude: number, seconds: number) => {
    const input = Float32Array.from({ length: 48_000 * seconds }, (_, index) =>
      (index * 200) % 48_000 < 24_000 ? amplitude : -amplitude,
    );
    const output = new Float32Array(input.length);
    for (let at = 0; at < input.length; at += 128)
      gate.process(input.subarray(at, at + 128), output.subarray(at, at + 128));
    return output.map(Math.abs);
  };
}

const levels = (samples: Float32Array, from = 0) => [...new Set(samples.subarray(from))];

test("the gate keeps noise out, and lets a word through from its beginning", () => {
  const pass = gateWith({ threshold: -30, volume: 1 });
  assert.deepEqual(levels(pass(0.01, 1)), [0]);
  // 720 samples are the delay.
  assert.deepEqual(levels(pass(0.25, 0.1), 720), [0.25]);
  const after = pass(0.01, 1);
  assert.ok(after.subarray(0, 12_000).every((sample) => sample > 0));
  assert.deepEqual(levels(after, 24_000), [0]);
});

test("without the model, the gate adapts to the room's noise", () => {
  const pass = gateWith({ threshold: "automatic", volume: 2 });
  const [fan, delay] = [1 / 64, 1920];
  pass(fan, 6);
  assert.deepEqual(levels(pass(fan, 1)), [0]);
  assert.deepEqual(levels(pass(0.25, 0.5), delay), [0.5]);
  pass(0.0005, 1);
  assert.deepEqual(levels(pass(fan, 0.5), delay), [2 * fan], "in a quiet room, that level is a voice");
});

test("a model file of another size is refused", () => {
  for (const size of [0, 1001, 2_000_000]) assert.throws(() => new Silero(new ArrayBuffer(size)), RangeError);
});

test("music and push to talk have no gate", () => {
  const music = { ...defaultVoiceSettings, autoSensitivity: false, threshold: minThreshold };
  assert.equal(gateOptions(defaultVoiceSettings, false)?.threshold, "automatic");
  assert.equal(gateOptions(defaultVoiceSettings, true), undefined);
  assert.equal(gateOptions(music, false), undefined);
  assert.deepEqual(gateOptions({ ...music, inputVolume: 0.5 }, false), { threshold: -Infinity, volume: 0.5 });
});

test("stored volumes and delays out of range are ignored", () => {
  assert.deepEqual(parseVoiceSettings({ inputVolume: 9, outputVolume: -1, releaseDelay: 1e9 }), defaultVoiceSettings);
});

test("a device is replaced only by the chosen one or a new default", () => {
  const laptop = { deviceId: "default", groupId: "laptop" };
  const headset = { deviceId: "headset", groupId: "usb" };
  const newDefault = { ...laptop, groupId: "usb" };
  assert.ok(shouldReopen(laptop, "headset", [laptop, headset]));
  assert.ok(shouldReopen(laptop, undefined, [newDefault, headset]));
  assert.ok(shouldReopen(undefined, undefined, [headset]));
  assert.ok(!shouldReopen(laptop, "headset", [laptop]));
  assert.ok(!shouldReopen(laptop, undefined, [laptop, headset]));
  assert.ok(!shouldReopen(headset, "headset", [newDefault, headset]));
  assert.ok(!shouldReopen(undefined, "headset", []));
});
