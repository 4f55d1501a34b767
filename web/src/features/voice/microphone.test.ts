import assert from "node:assert/strict";
import test from "node:test";
import { type GateOptions, NoiseGate } from "./gate";
import { LoadLimiter } from "./load-limiter";
import { defaultVoiceSettings, gateOptions, minThreshold, parseVoiceSettings, shouldReopen } from "./settings";
import { Denoiser } from "./speech/denoiser";
import { Silero } from "./speech/silero";

/** Returns a function that sends a square wave through one gate, and returns the output's magnitudes. */
function gateWith(options: GateOptions, denoiser?: Denoiser) {
  const gate = new NoiseGate(48_000);
  gate.options = options;
  gate.denoiser = denoiser;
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

/** Like RNNoise, it returns each frame one call later. It halves the sound, and counts its calls. */
function fakeRNNoise() {
  const buffer = new ArrayBuffer(4096);
  let held = new Float32Array(480);
  return {
    calls: 0,
    memory: { buffer },
    malloc: () => 64,
    rnnoise_create: () => 8,
    rnnoise_process_frame(_state: number, output: number, input: number) {
      const next = new Float32Array(buffer, input, 480).map((sample) => sample / 2);
      new Float32Array(buffer, output, 480).set(held);
      held = next;
      return ++this.calls;
    },
  };
}

test("the denoiser's delay is part of the gate's lookahead", () => {
  for (const [threshold, delay] of [
    ["automatic", 1920],
    [-30, 960],
    [-Infinity, 960],
  ] as const) {
    const pass = gateWith({ threshold, volume: 1 }, new Denoiser(fakeRNNoise()));
    pass(0.0005, 1);
    const word = pass(0.25, 0.1);
    assert.equal(word.indexOf(0.125), delay);
    assert.deepEqual(levels(word, delay), [0.125]);
  }
});

test("a muted microphone rests the denoiser, and loses no sound", () => {
  const library = fakeRNNoise();
  const pass = gateWith({ threshold: -Infinity, volume: 1 }, new Denoiser(library));
  pass(0.25, 0.1);
  const muted = pass(0, 1);
  assert.equal(muted.lastIndexOf(0.125), 959);
  assert.deepEqual(levels(muted, 960), [0]);
  assert.ok(library.calls < 20);
  assert.equal(pass(0.25, 0.1).indexOf(0.125), 960);
});

test("a slow device pauses only as many models as it must, and tries again ever later", () => {
  /** The seconds of the first minute at which the number of models changes, if each takes this share of the time. */
  const changes = (share: number) => {
    const limiter = new LoadLimiter();
    const found = [];
    for (let now = 0, models = 2; now < 60_000; now += 10) {
      limiter.record(models, 10, 10 * share * models, now);
      const next = Math.min(2, limiter.maxModels);
      if (next !== models) found.push(`${Math.round(now / 1000)} s: ${next}`);
      models = next;
    }
    return found;
  };
  assert.deepEqual(changes(0.15), []);
  assert.deepEqual(changes(0.3), ["5 s: 1", "20 s: 2", "25 s: 1", "55 s: 2"]);
  assert.deepEqual(changes(1.3), ["0 s: 1", "2 s: 0", "32 s: 2", "32 s: 1", "33 s: 0"]);
});

test("a model file of another size is refused", () => {
  for (const size of [0, 1001, 2_000_000]) assert.throws(() => new Silero(new ArrayBuffer(size)), RangeError);
});

test("push to talk has no gate, and music no denoiser either", () => {
  const music = { ...defaultVoiceSettings, noiseSuppression: false, autoSensitivity: false, threshold: minThreshold };
  const ungated = { threshold: -Infinity, volume: 1, suppressesNoise: true };
  assert.deepEqual(gateOptions(defaultVoiceSettings, false), { ...ungated, threshold: "automatic" });
  assert.deepEqual(gateOptions(defaultVoiceSettings, true), ungated);
  assert.equal(gateOptions({ ...defaultVoiceSettings, noiseSuppression: false }, true), undefined);
  assert.equal(gateOptions(music, false), undefined);
  assert.deepEqual(gateOptions({ ...music, inputVolume: 0.5 }, false), {
    ...ungated,
    volume: 0.5,
    suppressesNoise: false,
  });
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
