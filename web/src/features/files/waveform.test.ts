import assert from "node:assert/strict";
import test from "node:test";
import { decodeWaveform, encodeWaveform, formatClock, resample } from "./waveform";

test("a waveform has 1 to 256 bytes, and keeps a short sound of a long recording", () => {
  assert.equal(encodeWaveform([]), "AA==");
  assert.deepEqual(decodeWaveform(encodeWaveform([0, 1, 1.5])), [0, 1, 1]);
  const long = decodeWaveform(encodeWaveform(Array.from({ length: 12_000 }, (_, index) => (index === 11_999 ? 1 : 0))));
  assert.deepEqual([long.length, long.indexOf(1)], [256, 255]);
});

test("few levels are stretched", () => {
  assert.deepEqual(resample([0.2, 0.8], 4), [0.2, 0.2, 0.8, 0.8]);
});

test("a clock shows whole seconds", () => {
  assert.deepEqual([0, 9.9, 65, 1200].map(formatClock), ["0:00", "0:09", "1:05", "20:00"]);
});
