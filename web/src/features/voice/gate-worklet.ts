import { NoiseGate } from "./gate";

// Runs on the audio thread, whose clock a hidden tab does not slow down. TypeScript has no library for its globals.
declare const sampleRate: number;
declare const AudioWorkletProcessor: new () => { readonly port: MessagePort };
declare function registerProcessor(name: string, processor: new () => object): void;

const nothing = new Float32Array();

registerProcessor(
  "gate",
  class extends AudioWorkletProcessor {
    static readonly parameterDescriptors = [{ name: "threshold", automationRate: "k-rate" }];
    readonly #gate = new NoiseGate(sampleRate);
    #isClosed = false;

    constructor() {
      super();
      this.port.onmessage = () => {
        this.#isClosed = true;
      };
    }

    /** False lets the browser free the node. A missing input does not say so: silence may come as none. */
    process(inputs: Float32Array[][], outputs: Float32Array[][], { threshold }: { threshold: Float32Array }): boolean {
      const [input, output] = [inputs[0]?.[0], outputs[0]?.[0]];
      if (output) this.#gate.process(input ?? nothing, output, threshold[0] ?? 0);
      return !this.#isClosed;
    }
  },
);
