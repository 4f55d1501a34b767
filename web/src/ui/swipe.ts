import { type Direction, directionOf, distanceOf, isComplete, isDoubleTap, type Sample } from "./gesture";

/** What a swipe does. */
export interface Swipe {
  /** The distance in pixels from which it counts, however slow it is. */
  readonly threshold: number;
  move(distance: number): void;
  end(isComplete: boolean): void;
}

/** Is asked once a touch has a direction. Returns nothing to leave the touch alone. */
export type SwipeStarter = (direction: Direction, target: Element, start: Sample) => Swipe | undefined;

/** Follows one-finger swipes that begin within `root`, until the returned function is called. It never delays scrolling. */
export function watchSwipes(root: HTMLElement, begin: SwipeStarter): () => void {
  let finish: ((isComplete: boolean) => void) | undefined;
  const onStart = (first: TouchEvent) => {
    finish?.(false);
    const { target } = first;
    // Whoever has zoomed in is moving the page.
    if (first.touches.length > 1 || !(target instanceof Element) || (visualViewport?.scale ?? 1) > 1.01) return;
    const start = sampleOf(first);
    const samples = [start];
    const listeners = new AbortController();
    let active: { direction: Direction; swipe: Swipe } | undefined;
    const end = (counts: boolean) => {
      finish = undefined;
      listeners.abort();
      active?.swipe.end(counts);
    };
    finish = end;
    // On the target, which hears the rest of its touch even if it leaves the page.
    const on = (name: string, handle: (now: Sample) => void) =>
      target.addEventListener(name, (event) => handle(sampleOf(event as TouchEvent)), {
        passive: true,
        signal: listeners.signal,
      });
    on("touchmove", (now) => {
      samples.push(now);
      if (!active) {
        const direction = directionOf(start, now);
        if (!direction) return;
        const swipe = isTaken(target, direction) ? undefined : begin(direction, target, start);
        if (!swipe) return end(false);
        active = { direction, swipe };
      }
      active.swipe.move(distanceOf(active.direction, start, now));
    });
    on("touchend", (now) =>
      end(active !== undefined && isComplete(active.direction, [...samples, now], active.swipe.threshold)),
    );
    on("touchcancel", () => end(false));
  };
  root.addEventListener("touchstart", onStart, { passive: true, capture: true });
  return () => {
    root.removeEventListener("touchstart", onStart, true);
    finish?.(false);
  };
}

/** Reports double taps within `root`, until the returned function is called. */
export function watchDoubleTaps(root: HTMLElement, onDoubleTap: (target: Element) => void): () => void {
  let samples: Sample[] = [];
  const onTouch = (event: TouchEvent) => {
    samples = event.touches.length > 1 ? [] : [...samples.slice(-3), sampleOf(event)];
    if (event.type !== "touchend" || !isDoubleTap(samples)) return;
    samples = [];
    if (event.target instanceof Element) onDoubleTap(event.target);
  };
  const listeners = new AbortController();
  for (const name of ["touchstart", "touchend"] as const) {
    root.addEventListener(name, onTouch, { passive: true, capture: true, signal: listeners.signal });
  }
  return () => listeners.abort();
}

function sampleOf({ changedTouches, timeStamp }: TouchEvent): Sample {
  return { x: changedTouches[0]?.clientX ?? 0, y: changedTouches[0]?.clientY ?? 0, time: timeStamp };
}

/** Whether the move already means something there: it selects text, moves a slider, or scrolls. */
function isTaken(target: Element, direction: Direction): boolean {
  if (target.closest("input, textarea, select, video, audio")) return true;
  for (let element: Element | null = target; element; element = element.parentElement) {
    const { touchAction, overflowX, position } = getComputedStyle(element);
    const scrollsSideways = /auto|scroll/.test(overflowX) && element.scrollWidth > element.clientWidth + 1;
    if (touchAction === "none" || (direction === "down" ? element.scrollTop > 0 : scrollsSideways)) return true;
    // What floats does not scroll with what is around it.
    if (position === "fixed") break;
  }
  return false;
}
