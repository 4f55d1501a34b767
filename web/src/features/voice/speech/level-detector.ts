const frameSeconds = 0.008;
const frames = 4;
/** In decibels: the quietest voice, and how far one stands above the room's noise. */
const minLevel = -55;
const margin = 12;
const floorRisePerSecond = 5;
/** A click dies away by more than this within the frames. */
const maxDecay = 5;

/** Finds sounds that stand out from the room's noise, and last. */
export class LevelDetector {
  readonly #frameLength: number;
  /** Of the last frames, the newest last. */
  readonly #levels = new Float64Array(frames).fill(-Infinity);
  #floor = minLevel;
  #energy = 0;
  #count = 0;

  constructor(sampleRate: number) {
    this.#frameLength = Math.round(sampleRate * frameSeconds);
  }

  hears(block: Float32Array): boolean {
    for (let index = 0; index < block.length; index += 1) {
      this.#energy += (block[index] as number) * (block[index] as number);
      if (++this.#count === this.#frameLength) this.#endFrame();
    }
    let needed = this.#floor + margin;
    for (const level of this.#levels) {
      if (level < needed) return false;
      needed = Math.max(needed, level - maxDecay);
    }
    return true;
  }

  #endFrame(): void {
    const level = 10 * Math.log10(this.#energy / this.#count);
    this.#levels.copyWithin(0, 1)[frames - 1] = level;
    // A muted microphone says nothing about the room.
    if (this.#energy > 0)
      this.#floor = Math.max(minLevel - margin, Math.min(level, this.#floor + floorRisePerSecond * frameSeconds));
    this.#energy = 0;
    this.#count = 0;
  }
}
