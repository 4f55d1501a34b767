/** The magnitudes of a signal's frequencies under a Hann window, by a radix-2 FFT. */
export class Spectrum {
  readonly #real: Float64Array;
  readonly #imaginary: Float64Array;
  readonly #cosines: Float64Array;
  readonly #sines: Float64Array;
  readonly #bitReversed: Uint16Array;

  /** `length` is a power of two. */
  constructor(length: number) {
    this.#real = new Float64Array(length);
    this.#imaginary = new Float64Array(length);
    this.#cosines = this.#real.map((_, index) => Math.cos((2 * Math.PI * index) / length));
    this.#sines = this.#real.map((_, index) => Math.sin((2 * Math.PI * index) / length));
    this.#bitReversed = new Uint16Array(length);
    for (let index = 1; index < length; index += 1)
      this.#bitReversed[index] = ((this.#bitReversed[index >> 1] as number) + (index & 1) * length) >> 1;
  }

  /** Reads `length` samples from `start`, and fills the output from the lowest frequency up. */
  measure(samples: Float32Array, start: number, output: Float32Array): void {
    const real = this.#real;
    const imaginary = this.#imaginary.fill(0);
    const { length } = real;
    for (let index = 0; index < length; index += 1)
      real[this.#bitReversed[index] as number] =
        ((samples[start + index] as number) * (1 - (this.#cosines[index] as number))) / 2;
    for (let half = 1; half < length; half *= 2) {
      for (let offset = 0; offset < half; offset += 1) {
        const angle = (offset * length) / (2 * half);
        const cosine = this.#cosines[angle] as number;
        const sine = this.#sines[angle] as number;
        for (let even = offset; even < length; even += 2 * half) {
          const odd = even + half;
          const x = (real[odd] as number) * cosine + (imaginary[odd] as number) * sine;
          const y = (imaginary[odd] as number) * cosine - (real[odd] as number) * sine;
          real[odd] = (real[even] as number) - x;
          imaginary[odd] = (imaginary[even] as number) - y;
          real[even] = (real[even] as number) + x;
          imaginary[even] = (imaginary[even] as number) + y;
        }
      }
    }
    for (let index = 0; index < output.length; index += 1) {
      const x = real[index] as number;
      const y = imaginary[index] as number;
      output[index] = Math.sqrt(x * x + y * y);
    }
  }
}
