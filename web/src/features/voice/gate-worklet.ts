import { type GateOptions, NoiseGate } from "./gate";
import { SpeechDetector } from "./speech/speech-detector";

// Runs on the audio thread, whose clock a hidden tab does not slow down. TypeScript has no library for its globals.
declare const sampleRate: number;
declare const AudioWorkletProcessor: new () => { readonly port: MessagePort };
declare function registerProcessor(name: string, processor: new () => object): void;

/** From the page. The buffer holds the speech model's weights. The worklet reports whether the gate is open. */
export type GateMessage = GateOptions | ArrayBuffer | "close";

/** A browser without a JIT compiler is too slow for the model. It is paused once it has exceeded this share of the time by `maxExcessMs`. */
const maxLoad = 0.4;
const maxExcessMs = 1000;
/** A block counts as no longer than this, because the system may have paused the thread. */
const maxBlockMs = 30;
/** The machine may only have been busy, so the model gets another try. Each further pause is twice as long. */
const firstPauseMs = 15_000;

registerProcessor(
  "gate",
  class extends AudioWorkletProcessor {
    readonly #gate = new NoiseGate(sampleRate);
    #isClosed = false;
    #excessMs = 0;
    #pauseMs = firstPauseMs;
    #paused: { readonly speech: SpeechDetector; readonly until: number } | undefined;

    constructor() {
      super();
      this.port.onmessage = ({ data }: MessageEvent<GateMessage>) => {
        if (data === "close") this.#isClosed = true;
        else if ("threshold" in data) this.#gate.options = data;
        else this.#load(data);
      };
    }

    /** False lets the browser free the node. A missing input does not say so: silence may come as none. */
    process(inputs: Float32Array[][], outputs: Float32Array[][]): boolean {
      const output = outputs[0]?.[0];
      if (output) this.#process(inputs[0]?.[0] ?? new Float32Array(output.length), output);
      return !this.#isClosed;
    }

    #process(input: Float32Array, output: Float32Array): void {
      const gate = this.#gate;
      const wasOpen = gate.isOpen;
      const start = Date.now();
      try {
        gate.process(input, output);
      } catch (error) {
        if (!gate.speech) throw error;
        gate.speech = undefined;
      }
      const allowedMs = (maxLoad * 1000 * input.length) / sampleRate;
      this.#excessMs = Math.max(0, this.#excessMs + Math.min(maxBlockMs, Date.now() - start) - allowedMs);
      if (gate.speech && this.#excessMs > maxExcessMs) {
        this.#paused = { speech: gate.speech, until: start + this.#pauseMs };
        this.#pauseMs *= 2;
        gate.speech = undefined;
      } else if (this.#paused && start > this.#paused.until) {
        gate.speech = this.#paused.speech;
        this.#paused = undefined;
      }
      if (gate.isOpen !== wasOpen) this.port.postMessage(gate.isOpen);
    }

    #load(weights: ArrayBuffer): void {
      try {
        this.#gate.speech = new SpeechDetector(weights, sampleRate);
      } catch (error) {
        console.warn(error);
      }
    }
  },
);
