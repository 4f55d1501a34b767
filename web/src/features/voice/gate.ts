/** The gate stays open through the pauses between words. */
const holdSeconds = 0.3;
/** The sound is delayed by this much, so that the gate is open when a word's beginning reaches it. */
const lookaheadSeconds = 0.015;
const fadeOutSeconds = 0.05;

/** Silences a microphone below a threshold. */
export class NoiseGate {
  readonly #rate: number;
  readonly #delayed: Float32Array;
  #place = 0;
  /** The mean square of about the last 10 ms. */
  #power = 0;
  #held = 0;
  #gain = 0;

  constructor(sampleRate: number) {
    this.#rate = sampleRate;
    this.#delayed = new Float32Array(Math.round(sampleRate * lookaheadSeconds));
  }

  /** `threshold` is in decibels, 0 at full scale. */
  process(input: Float32Array, output: Float32Array, threshold: number): void {
    const limit = 10 ** (threshold / 10);
    const rate = this.#rate;
    for (let index = 0; index < output.length; index += 1) {
      const sample = input[index] ?? 0;
      this.#power += ((sample * sample - this.#power) * 100) / rate;
      this.#held = this.#power > limit ? rate * holdSeconds : Math.max(0, this.#held - 1);
      // A step would click.
      const change = this.#held > 0 ? 3 / this.#delayed.length : -1 / (rate * fadeOutSeconds);
      this.#gain = Math.min(1, Math.max(0, this.#gain + change));
      output[index] = (this.#delayed[this.#place] ?? 0) * this.#gain;
      this.#delayed[this.#place] = sample;
      this.#place = (this.#place + 1) % this.#delayed.length;
    }
  }
}
