/** A finger's position in pixels, at a time in milliseconds. */
export interface Sample {
  readonly x: number;
  readonly y: number;
  readonly time: number;
}

export type Direction = "left" | "right" | "up" | "down";

/** Below this distance a touch may still be a tap or a long press. */
const slop = 12;
/** A flick is at least this long, and ends at this many pixels a millisecond. */
const flick = { distance: 40, speed: 0.5 };
/** The speed is that of the last so many milliseconds. */
const speedWindow = 100;
/** Both taps lie within this many milliseconds and pixels. */
const doubleTap = { duration: 500, distance: 24 };

/** Where a finger is going, once that is clear. A slanted move is vertical, so that scrolling wins. */
export function directionOf(start: Sample, now: Sample): Direction | undefined {
  const [x, y] = [now.x - start.x, now.y - start.y];
  if (Math.hypot(x, y) < slop) return undefined;
  if (Math.abs(x) > 2 * Math.abs(y)) return x < 0 ? "left" : "right";
  return y < 0 ? "up" : "down";
}

/** Whether the last four of the presses and lifts of a finger were two quick taps on one spot. */
export function isDoubleTap(samples: readonly Sample[]): boolean {
  const [first, ...rest] = samples.slice(-4);
  if (!first || rest.length < 3) return false;
  return rest.every(
    ({ x, y, time }) =>
      time - first.time < doubleTap.duration && Math.hypot(x - first.x, y - first.y) < doubleTap.distance,
  );
}

/** How far a finger has gone in a direction; 0 if it went the other way. */
export function distanceOf(direction: Direction, from: Sample, to: Sample): number {
  const [x, y] = [to.x - from.x, to.y - from.y];
  return Math.max(0, { left: -x, right: x, up: -y, down: y }[direction]);
}

/** Whether a swipe that ended with the last sample counts: it went beyond `threshold`, or was a flick. */
export function isComplete(direction: Direction, samples: readonly Sample[], threshold: number): boolean {
  const [start, end] = [samples[0], samples.at(-1)];
  if (!start || !end) return false;
  const distance = distanceOf(direction, start, end);
  const recent = samples.find(({ time }) => end.time - time <= speedWindow) ?? end;
  const speed = distanceOf(direction, recent, end) / Math.max(1, end.time - recent.time);
  return distance >= threshold || (distance >= flick.distance && speed >= flick.speed);
}
