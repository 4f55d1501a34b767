/** A drawing that takes longer than this (milliseconds) has made the page stutter. */
const late = 40;
/** A change that comes within this time of a drawing belongs to the same flood. */
const close = 100;
const longestPause = 750;

/**
 * Decides how long a flood of changes waits between two drawings. A machine that keeps up draws every frame. A slower one draws seldom, so
 * that typing and scrolling stay smooth.
 */
export class Pace {
  #lateInARow = 0;
  #drawnAt = 0;
  #took = 0;

  /** A drawing begins. A change before its end is close to it. */
  draws(): void {
    this.#drawnAt = Number.POSITIVE_INFINITY;
  }

  /** A drawing began at `start`, and the next frame at `end`. */
  drew(start: number, end: number): void {
    this.#drawnAt = end;
    this.#took = end - start;
    this.#lateInARow = this.#took > late ? this.#lateInARow + 1 : 0;
  }

  /** The milliseconds that a change at this time waits. */
  pause(now: number): number {
    if (now - this.#drawnAt > close) this.#lateInARow = 0;
    // Opening a channel takes a few slow drawings too.
    return this.#lateInARow < 4 ? 0 : Math.min(longestPause, 8 * this.#took);
  }
}
