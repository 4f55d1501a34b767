/** A render that takes longer than this makes the page stutter. */
const slowRenderMs = 40;
/** A change within this time of a render belongs to the same burst. */
const burstGapMs = 100;
const maxDelayMs = 750;

/** Spaces out renders during a burst. A fast machine renders every frame; a slow one waits, so that typing and scrolling stay smooth. */
export class RenderThrottle {
  #slowRenders = 0;
  #renderedAt = 0;
  #duration = 0;

  /** A change during a render belongs to its burst. */
  renderStarted(): void {
    this.#renderedAt = Number.POSITIVE_INFINITY;
  }

  /** The render began at `start`, and the next frame at `end`. */
  renderEnded(start: number, end: number): void {
    this.#renderedAt = end;
    this.#duration = end - start;
    this.#slowRenders = this.#duration > slowRenderMs ? this.#slowRenders + 1 : 0;
  }

  /** Returns the milliseconds that a change waits. */
  delay(now: number): number {
    if (now - this.#renderedAt > burstGapMs) this.#slowRenders = 0;
    // Opening a channel takes a few slow drawings too.
    return this.#slowRenders < 4 ? 0 : Math.min(maxDelayMs, 8 * this.#duration);
  }
}
