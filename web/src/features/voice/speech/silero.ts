import { Spectrum } from "./spectrum";

export const modelRate = 16_000;
/** The model advances by 32 ms, and also sees the 4 ms before them. */
export const stepLength = 512;
export const windowLength = 64 + stepLength;

const fftLength = 256;
const bins = fftLength / 2 + 1;
const spectra = 4;
const units = 128;

const sigmoid = (x: number) => 1 / (1 + Math.exp(-x));

/** Returns the next so many numbers of the weights file. */
type Take = (count: number) => Float32Array;

/** A fully connected layer. */
class Linear {
  readonly #rows: Float32Array[];
  readonly #biases: Float32Array;
  readonly #nonZero: Int32Array;
  readonly #output: Float32Array;

  constructor(take: Take, inputs: number, outputs: number) {
    this.#rows = Array.from({ length: outputs }, () => take(inputs));
    this.#biases = take(outputs);
    this.#nonZero = new Int32Array(inputs);
    this.#output = new Float32Array(outputs);
  }

  /** Nearly all time is spent here, so it skips inputs of zero, and computes four outputs at once. */
  apply(input: Float32Array): Float32Array {
    const nonZero = this.#nonZero;
    const output = this.#output;
    let count = 0;
    for (let index = 0; index < input.length; index += 1) if (input[index] !== 0) nonZero[count++] = index;
    for (let row = 0; row < output.length; row += 4) {
      const rowA = this.#rows[row] as Float32Array;
      const rowB = this.#rows[row + 1] as Float32Array;
      const rowC = this.#rows[row + 2] as Float32Array;
      const rowD = this.#rows[row + 3] as Float32Array;
      let a = this.#biases[row] as number;
      let b = this.#biases[row + 1] as number;
      let c = this.#biases[row + 2] as number;
      let d = this.#biases[row + 3] as number;
      for (let index = 0; index < count; index += 1) {
        const column = nonZero[index] as number;
        const value = input[column] as number;
        a += value * (rowA[column] as number);
        b += value * (rowB[column] as number);
        c += value * (rowC[column] as number);
        d += value * (rowD[column] as number);
      }
      output[row] = a;
      output[row + 1] = b;
      output[row + 2] = c;
      output[row + 3] = d;
    }
    return output;
  }
}

/** A convolution over three points in time, padded with zeros, and a ReLU. Its data have one array for each point. */
class Convolution {
  readonly #linear: Linear;
  readonly #patch: Float32Array;
  readonly #output: Float32Array[];

  constructor(take: Take, inputs: number, outputs: number, outputTimes: number) {
    this.#linear = new Linear(take, 3 * inputs, outputs);
    this.#patch = new Float32Array(3 * inputs);
    this.#output = Array.from({ length: outputTimes }, () => new Float32Array(outputs));
  }

  apply(input: Float32Array[]): Float32Array[] {
    const stride = input.length / this.#output.length;
    for (let time = 0; time < this.#output.length; time += 1) {
      const patch = this.#patch.fill(0);
      for (let tap = 0; tap < 3; tap += 1) {
        const at = time * stride + tap - 1;
        if (at < 0 || at >= input.length) continue;
        const channels = input[at] as Float32Array;
        for (let index = 0; index < channels.length; index += 1) patch[3 * index + tap] = channels[index] as number;
      }
      const sums = this.#linear.apply(patch);
      const output = this.#output[time] as Float32Array;
      for (let index = 0; index < sums.length; index += 1) output[index] = Math.max(0, sums[index] as number);
    }
    return this.#output;
  }
}

/** The network of Silero VAD for 16 kHz: spectra, four convolutions and an LSTM. It reuses its buffers, for the audio thread. */
export class Silero {
  readonly #spectrum = new Spectrum(fftLength);
  readonly #padded = new Float32Array(((spectra + 1) * fftLength) / 2);
  readonly #spectra = Array.from({ length: spectra }, (): Float32Array => new Float32Array(bins));
  readonly #encoder: Convolution[];
  readonly #fromInput: Linear;
  readonly #fromHidden: Linear;
  /** The last layer's weights, and its bias. */
  readonly #decoder: Float32Array;
  readonly #hidden = new Float32Array(units);
  readonly #cell = new Float32Array(units);

  /** `file` is what tools/speech_model.py writes. Throws if it has another size. */
  constructor(file: ArrayBuffer) {
    let offset = 0;
    const take: Take = (count) => {
      offset += 4 * count;
      return new Float32Array(file, offset - 4 * count, count);
    };
    this.#encoder = [
      new Convolution(take, bins, 128, 4),
      new Convolution(take, 128, 64, 2),
      new Convolution(take, 64, 64, 1),
      new Convolution(take, 64, units, 1),
    ];
    this.#fromInput = new Linear(take, units, 4 * units);
    this.#fromHidden = new Linear(take, units, 4 * units);
    this.#decoder = take(units + 1);
    if (offset !== file.byteLength) throw new RangeError("The speech model has the wrong size");
  }

  /** The probability that a window holds speech. With `advances`, the network remembers it for the following ones. */
  probability(window: Float32Array, advances: boolean): number {
    const x = this.#fromInput.apply(this.#encode(window));
    const gates = this.#fromHidden.apply(this.#hidden);
    for (let index = 0; index < gates.length; index += 1)
      gates[index] = (gates[index] as number) + (x[index] as number);
    let sum = this.#decoder[units] as number;
    for (let unit = 0; unit < units; unit += 1) {
      const added = sigmoid(gates[unit] as number) * Math.tanh(gates[2 * units + unit] as number);
      const cell = sigmoid(gates[units + unit] as number) * (this.#cell[unit] as number) + added;
      const hidden = sigmoid(gates[3 * units + unit] as number) * Math.tanh(cell);
      sum += Math.max(0, hidden) * (this.#decoder[unit] as number);
      if (!advances) continue;
      this.#cell[unit] = cell;
      this.#hidden[unit] = hidden;
    }
    return sigmoid(sum);
  }

  #encode(window: Float32Array): Float32Array {
    const padded = this.#padded;
    padded.set(window);
    for (let index = windowLength; index < padded.length; index += 1)
      padded[index] = window[2 * windowLength - 2 - index] as number;
    let data = this.#spectra;
    for (let time = 0; time < spectra; time += 1)
      this.#spectrum.measure(padded, (time * fftLength) / 2, data[time] as Float32Array);
    for (const layer of this.#encoder) data = layer.apply(data);
    return data[0] as Float32Array;
  }
}
