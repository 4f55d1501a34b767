/** The models may take this share of the time. One is paused once they have exceeded it by `maxExcessMs`. */
const maxLoad = 0.4;
const maxExcessMs = 1000;
/** A block counts as no longer than this, because the system may have paused the thread. */
const maxBlockMs = 30;
/** The machine may only have been busy, so the models get another try. Each further pause is twice as long. */
const firstPauseMs = 15_000;

/** Decides how many models the audio thread may run. An old phone, or a browser without a JIT compiler, is too slow for all of them. */
export class LoadLimiter {
  maxModels = Infinity;
  #excessMs = 0;
  #pauseMs = firstPauseMs;
  #pausedUntil = 0;

  /** Counts a block of `blockMs` of sound, on which this many models have spent `spentMs`. */
  record(models: number, blockMs: number, spentMs: number, now: number): void {
    this.#excessMs = Math.max(0, this.#excessMs + Math.min(maxBlockMs, spentMs) - maxLoad * blockMs);
    if (models > 0 && this.#excessMs > maxExcessMs) {
      this.maxModels = models - 1;
      this.#excessMs = 0;
      this.#pausedUntil = now + this.#pauseMs;
      this.#pauseMs *= 2;
    } else if (now > this.#pausedUntil) this.maxModels = Infinity;
  }
}
