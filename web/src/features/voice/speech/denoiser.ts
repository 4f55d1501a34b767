/** The only sample rate of RNNoise. */
export const denoiserRate = 48_000;
const frameLength = 480;
/** In samples: one frame is collected here, and one waits in RNNoise. */
export const denoiserDelay = 2 * frameLength;
/** RNNoise takes floats in the range of 16-bit samples. */
const scale = 32_768;
/** After this many silent frames, RNNoise has returned all earlier sound. */
const flushFrames = 3;

/** What tools/rnnoise exports. Pointers are offsets into `memory`. */
export interface RNNoise {
  readonly memory: { readonly buffer: ArrayBuffer };
  malloc(bytes: number): number;
  rnnoise_create(model: 0): number;
  rnnoise_process_frame(state: number, output: number, input: number): number;
}

/** Throws if the file is damaged, or the browser has no WebAssembly. */
export function loadRNNoise(file: ArrayBuffer): RNNoise {
  return new WebAssembly.Instance(new WebAssembly.Module(file)).exports as unknown as RNNoise;
}

/** Removes noise from speech with RNNoise. */
export class Denoiser {
  readonly #library: RNNoise;
  readonly #state: number;
  readonly #pointer: number;
  /** New input up to `#place`, and from there the rest of the last output. */
  readonly #frame: Float32Array;
  #place = 0;
  #silentFrames = 0;

  constructor(library: RNNoise) {
    this.#library = library;
    this.#state = library.rnnoise_create(0);
    this.#pointer = library.malloc(frameLength * Float32Array.BYTES_PER_ELEMENT);
    // Only the first frame allocates. That may replace the memory's buffer, so it comes before the view.
    new Float32Array(library.memory.buffer, this.#pointer, frameLength).fill(0);
    library.rnnoise_process_frame(this.#state, this.#pointer, this.#pointer);
    this.#frame = new Float32Array(library.memory.buffer, this.#pointer, frameLength);
  }

  /** Takes blocks of any length. `output` may be `input`. */
  process(input: Float32Array, output: Float32Array): void {
    const frame = this.#frame;
    for (let index = 0; index < input.length; index += 1) {
      const sample = input[index] as number;
      output[index] = (frame[this.#place] as number) / scale;
      frame[this.#place++] = sample * scale;
      if (this.#place === frameLength) this.#finishFrame();
    }
  }

  #finishFrame(): void {
    this.#place = 0;
    // The silence of a muted microphone needs no model.
    this.#silentFrames = this.#frame.some(Boolean) ? 0 : this.#silentFrames + 1;
    if (this.#silentFrames <= flushFrames)
      this.#library.rnnoise_process_frame(this.#state, this.#pointer, this.#pointer);
  }
}
