/** A second-order Butterworth filter. */
export class LowPass {
  readonly #gain: number;
  readonly #feedback1: number;
  readonly #feedback2: number;
  readonly #state = new Float64Array(2);

  constructor(hertz: number, sampleRate: number) {
    const k = Math.tan(Math.PI * Math.min(0.45, hertz / sampleRate));
    const scale = 1 + Math.SQRT2 * k + k * k;
    this.#gain = (k * k) / scale;
    this.#feedback1 = (2 * (k * k - 1)) / scale;
    this.#feedback2 = (1 - Math.SQRT2 * k + k * k) / scale;
  }

  next(sample: number): number {
    // The offset keeps silence from decaying into subnormal numbers, which are slow.
    const input = sample * this.#gain + 1e-60;
    const output = input + (this.#state[0] as number);
    this.#state[0] = 2 * input - this.#feedback1 * output + (this.#state[1] as number);
    this.#state[1] = input - this.#feedback2 * output;
    return output;
  }
}
