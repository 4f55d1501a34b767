// The gate runs in an audio worklet. The first call downloads the weights of Silero VAD (1 MB). Until then, or in a
// browser that is too slow, the gate goes by the level above the room's noise.
//
// RNNoise (130 kB) runs in the same worklet, and its delay counts towards the gate's lookahead. If the models take more
// than 40% of the time, RNNoise is paused first. The browser's own suppression stays on, and voice messages have only
// that.

import { type Denoiser, denoiserDelay } from "./speech/denoiser";
import { LevelDetector } from "./speech/level-detector";
import type { SpeechDetector } from "./speech/speech-detector";

export interface GateOptions {
  /** In decibels, 0 at full scale. "automatic" passes only speech. */
  readonly threshold: number | "automatic";
  /** 1 is 100 %. */
  readonly volume: number;
  /** Whether to run the denoiser, on a device that can. */
  readonly suppressesNoise?: boolean;
}

/** The gate stays open through the pauses between words. */
const holdSeconds = 0.3;
/** The sound is delayed by this much, so that the gate is open when a word's beginning reaches it. */
const lookaheadSeconds = { automatic: 0.04, manual: 0.015 };
const fadeInSeconds = 0.003;
const fadeOutSeconds = 0.05;

/** Silences a microphone while nobody speaks. */
export class NoiseGate {
  options: GateOptions = { threshold: Infinity, volume: 1 };
  /** Without it, the automatic gate goes by the level. */
  speech: SpeechDetector | undefined;
  /** The sound passes it first. The gate decides by the sound before it, because Silero takes the remains of a keystroke for speech. */
  denoiser: Denoiser | undefined;
  readonly #rate: number;
  readonly #fallback: LevelDetector;
  readonly #delayed: Float32Array;
  #place = 0;
  /** The mean square of about the last 10 ms. */
  #power = 0;
  #held = 0;
  #gain = 0;

  constructor(sampleRate: number) {
    this.#rate = sampleRate;
    this.#fallback = new LevelDetector(sampleRate);
    this.#delayed = new Float32Array(Math.round(sampleRate * lookaheadSeconds.automatic) + 1);
  }

  get isOpen(): boolean {
    return this.#held > 0;
  }

  /** It decides once for each call, so give it a few milliseconds at a time. */
  process(input: Float32Array, output: Float32Array): void {
    const { threshold, volume } = this.options;
    const rate = this.#rate;
    const isAutomatic = threshold === "automatic";
    const isHeard = isAutomatic ? (this.speech ?? this.#fallback).hears(input) : this.#levelAfter(input) > threshold;
    this.#held = isHeard ? rate * holdSeconds : Math.max(0, this.#held - input.length);
    const { length } = this.#delayed;
    // A gate that never closes need not look ahead.
    const lookahead =
      threshold === -Infinity ? 0 : Math.round(rate * lookaheadSeconds[isAutomatic ? "automatic" : "manual"]);
    const delay = Math.max(0, lookahead - (this.denoiser ? denoiserDelay : 0));
    this.denoiser?.process(input, output);
    const sound = this.denoiser ? output : input;
    // A step would click.
    const change = 1 / (rate * (this.isOpen ? fadeInSeconds : -fadeOutSeconds));
    let gain = this.#gain;
    for (let index = 0; index < input.length; index += 1) {
      gain = Math.min(1, Math.max(0, gain + change));
      this.#delayed[this.#place] = sound[index] as number;
      output[index] = (this.#delayed[(this.#place + length - delay) % length] as number) * gain * volume;
      this.#place = (this.#place + 1) % length;
    }
    this.#gain = gain;
  }

  #levelAfter(input: Float32Array): number {
    // The offset keeps the level of silence finite.
    for (const sample of input) this.#power += ((sample * sample + 1e-20 - this.#power) * 100) / this.#rate;
    return 10 * Math.log10(this.#power);
  }
}
