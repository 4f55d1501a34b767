import { LevelDetector } from "./level-detector";
import { LowPass } from "./low-pass";
import { modelRate, Silero, stepLength, windowLength } from "./silero";

/** Far below the makers' 0.5, because a call cannot wait until the model is sure. */
const threshold = 0.1;
/** Less is enough for a sound that lasts. The model doubts a first "f" or "h", above all after typing. */
const lastingThreshold = 0.015;
/** In its first two seconds the model doubts everything, so that does not apply yet. */
const warmUpSteps = 64;
/** The model is also asked between its steps, if a sound lasts or its energy grows by `minRise`. That finds a word 16 ms sooner. */
const hop = stepLength / 2;
const minRise = 1.4;

/** Finds speech with Silero VAD, at any sample rate. */
export class SpeechDetector {
  readonly #model: Silero;
  readonly #filters: readonly [LowPass, LowPass];
  /** Input samples for each of the model's. */
  readonly #ratio: number;
  readonly #window = new Float32Array(windowLength);
  readonly #newest = this.#window.subarray(-hop);
  readonly #level = new LevelDetector(modelRate);
  #filled = windowLength - hop;
  #previous = 0;
  /** Where the model's next sample lies, counted in input samples from `#previous`. */
  #position = 0;
  #energy = 0;
  #steps = 0;
  #isStep = false;
  #isSpeech = false;

  constructor(weights: ArrayBuffer, sampleRate: number) {
    this.#model = new Silero(weights);
    this.#filters = [new LowPass(7500, sampleRate), new LowPass(7500, sampleRate)];
    this.#ratio = sampleRate / modelRate;
  }

  hears(block: Float32Array): boolean {
    let previous = this.#previous;
    let position = this.#position;
    for (let index = 0; index < block.length; index += 1) {
      const sample = this.#filters[1].next(this.#filters[0].next(block[index] as number));
      for (; position < 1; position += this.#ratio) {
        this.#window[this.#filled++] = previous + (sample - previous) * position;
        if (this.#filled === windowLength) this.#judge();
      }
      position -= 1;
      previous = sample;
    }
    this.#previous = previous;
    this.#position = position;
    return this.#isSpeech;
  }

  #judge(): void {
    let energy = 0;
    for (const sample of this.#newest) energy += sample * sample;
    const isRising = energy > minRise * this.#energy;
    this.#energy = energy;
    const isLasting = this.#level.hears(this.#newest) && this.#steps >= warmUpSteps;
    // The silence of a muted microphone needs no model.
    const asks = this.#isStep ? this.#isSpeech || energy > 0 : (isLasting || isRising) && !this.#isSpeech;
    if (asks)
      this.#isSpeech = this.#model.probability(this.#window, this.#isStep) > (isLasting ? lastingThreshold : threshold);
    if (asks && this.#isStep) this.#steps += 1;
    this.#isStep = !this.#isStep;
    this.#window.copyWithin(0, hop);
    this.#filled -= hop;
  }
}
