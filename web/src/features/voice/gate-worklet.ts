import { type GateOptions, NoiseGate } from "./gate";
import { LoadLimiter } from "./load-limiter";
import { Denoiser, denoiserRate, loadRNNoise } from "./speech/denoiser";
import { SpeechDetector } from "./speech/speech-detector";

// Runs on the audio thread, whose clock a hidden tab does not slow down. TypeScript has no library for its globals.
declare const sampleRate: number;
declare const AudioWorkletProcessor: new () => { readonly port: MessagePort };
declare function registerProcessor(name: string, processor: new () => object): void;

export type Model = "speech" | "noise";
/** From the page. */
export type GateMessage = GateOptions | { readonly model: Model; readonly file: ArrayBuffer } | "close";
/** To the page, after each change. `isDenoising` is undefined until the noise model has arrived. */
export interface GateReport {
  readonly isOpen: boolean;
  readonly isDenoising: boolean | undefined;
}

registerProcessor(
  "gate",
  class extends AudioWorkletProcessor {
    readonly #gate = new NoiseGate(sampleRate);
    readonly #limiter = new LoadLimiter();
    #speech: SpeechDetector | undefined;
    #denoiser: Denoiser | undefined;
    #hasNoiseFile = false;
    #report: GateReport = { isOpen: false, isDenoising: undefined };
    #isClosed = false;

    constructor() {
      super();
      this.port.onmessage = ({ data }: MessageEvent<GateMessage>) => {
        if (data === "close") this.#isClosed = true;
        else if ("threshold" in data) this.#gate.options = data;
        else this.#load(data.model, data.file);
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
      const { maxModels } = this.#limiter;
      // A slow device gives up the denoiser first, because the browser still suppresses steady noise.
      gate.speech = maxModels > 0 ? this.#speech : undefined;
      gate.denoiser = maxModels > (this.#speech ? 1 : 0) && gate.options.suppressesNoise ? this.#denoiser : undefined;
      const models = (gate.speech ? 1 : 0) + (gate.denoiser ? 1 : 0);
      const start = Date.now();
      try {
        gate.process(input, output);
      } catch (error) {
        if (models === 0) throw error;
        console.warn(error);
        if (gate.denoiser) this.#denoiser = undefined;
        else this.#speech = undefined;
      }
      this.#limiter.record(models, (1000 * input.length) / sampleRate, Date.now() - start, start);
      const isDenoising = this.#hasNoiseFile ? Boolean(gate.denoiser) : undefined;
      if (gate.isOpen === this.#report.isOpen && isDenoising === this.#report.isDenoising) return;
      this.#report = { isOpen: gate.isOpen, isDenoising };
      this.port.postMessage(this.#report);
    }

    #load(model: Model, file: ArrayBuffer): void {
      this.#hasNoiseFile ||= model === "noise";
      try {
        if (model === "speech") this.#speech = new SpeechDetector(file, sampleRate);
        else if (sampleRate === denoiserRate) this.#denoiser = new Denoiser(loadRNNoise(file));
      } catch (error) {
        console.warn(error);
      }
    }
  },
);
