// Runs the client's code over the floats of standard input, and writes floats. The last one is the processor time in seconds.
import { readFileSync } from "node:fs";
import { NoiseGate } from "../../src/features/voice/gate";
import { Denoiser, loadRNNoise } from "../../src/features/voice/speech/denoiser";
import { Silero, stepLength, windowLength } from "../../src/features/voice/speech/silero";
import { SpeechDetector } from "../../src/features/voice/speech/speech-detector";

const [mode, rate] = [process.argv[2], Number(process.argv[3])];
const read = (file: string | number) => new Uint8Array(readFileSync(file)).buffer;
const weights = read("web/node_modules/silero-vad/speech-model.bin");
const input = new Float32Array(read(0));

function probabilities(): Float32Array {
  const model = new Silero(weights);
  const found = [];
  for (let at = 0; at + windowLength <= input.length; at += stepLength) {
    // A look between two steps must leave no trace.
    if (at) model.probability(input.subarray(at - 100, at - 100 + windowLength), false);
    found.push(model.probability(input.subarray(at, at + windowLength), true));
  }
  return new Float32Array(found);
}

function gated(): Float32Array {
  const gate = new NoiseGate(rate);
  gate.options = { threshold: mode === "denoiser" ? -Infinity : "automatic", volume: 1 };
  if (mode === "model" || mode === "both") gate.speech = new SpeechDetector(weights, rate);
  if (mode === "denoiser" || mode === "both")
    gate.denoiser = new Denoiser(loadRNNoise(read("web/node_modules/rnnoise/noise-model.wasm")));
  const output = new Float32Array(input.length);
  for (let at = 0; at < input.length; at += 128)
    gate.process(input.subarray(at, at + 128), output.subarray(at, at + 128));
  return output;
}

const start = process.cpuUsage();
const result = mode === "probabilities" ? probabilities() : gated();
const { user, system } = process.cpuUsage(start);
for (const floats of [result, Float32Array.of((user + system) / 1e6)])
  process.stdout.write(new Uint8Array(floats.buffer));
