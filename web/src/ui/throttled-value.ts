import { useMemo, useSyncExternalStore } from "react";
import { Derived } from "../core/reactive";
import { Pace } from "./render-throttle";

/** So long a page in the background waits for a frame that does not come. */
const patience = 200;

/**
 * Returns the function's value like `useValue`, but checks it only once a frame: for values that may change hundreds of times a second.
 * List its other dependencies in `inputs`.
 */
export function useEachFrame<T>(compute: () => T, inputs: readonly unknown[]): T {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the caller lists them, as for useMemo
  const steady = useMemo(() => new Steady(compute), inputs);
  return useSyncExternalStore(steady.watch, steady.get);
}

class Steady<T> {
  readonly #value: Derived<T>;
  #shown: { of: T } | undefined;

  constructor(compute: () => T) {
    this.#value = new Derived(compute);
  }

  readonly get = (): T => {
    this.#shown ??= { of: this.#value.get() };
    return this.#shown.of;
  };

  readonly watch = (listener: () => void): (() => void) => {
    const pace = new Pace();
    let frame = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
      timer = undefined;
    };
    const look = () => {
      stop();
      const value = this.#value.get();
      if (Object.is(value, this.#shown?.of)) return;
      this.#shown = { of: value };
      const start = performance.now();
      if (!document.hidden) {
        pace.draws();
        requestAnimationFrame(() => pace.drew(start, performance.now()));
      }
      listener();
    };
    const lookSoon = () => {
      frame = requestAnimationFrame(look);
      timer = setTimeout(look, patience);
    };
    const end = this.#value.watch(() => {
      if (timer !== undefined) return;
      const pause = pace.pause(performance.now());
      if (pause > 0) timer = setTimeout(lookSoon, pause);
      else lookSoon();
    });
    // It may have changed between the drawing and now.
    look();
    return () => {
      stop();
      end();
    };
  };
}
