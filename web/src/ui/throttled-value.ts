import { useMemo, useSyncExternalStore } from "react";
import { Computed } from "../core/reactive";
import { RenderThrottle } from "./render-throttle";

/** A background tab gets no frames, so it updates after this long. */
const frameTimeoutMs = 200;

/** Like `useValue`, but updates at most once a frame: for values that may change hundreds of times a second. */
export function useThrottledValue<T>(compute: () => T, deps: readonly unknown[]): T {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the caller lists them, as for useMemo
  const store = useMemo(() => new ThrottledStore(compute), deps);
  return useSyncExternalStore(store.subscribe, store.get);
}

class ThrottledStore<T> {
  readonly #value: Computed<T>;
  #shown: { of: T } | undefined;

  constructor(compute: () => T) {
    this.#value = new Computed(compute);
  }

  readonly get = (): T => {
    this.#shown ??= { of: this.#value.get() };
    return this.#shown.of;
  };

  readonly subscribe = (listener: () => void): (() => void) => {
    const throttle = new RenderThrottle();
    let frame = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
      timer = undefined;
    };
    const update = () => {
      stop();
      const value = this.#value.get();
      if (Object.is(value, this.#shown?.of)) return;
      this.#shown = { of: value };
      const start = performance.now();
      if (!document.hidden) {
        throttle.renderStarted();
        requestAnimationFrame(() => throttle.renderEnded(start, performance.now()));
      }
      listener();
    };
    const scheduleUpdate = () => {
      frame = requestAnimationFrame(update);
      timer = setTimeout(update, frameTimeoutMs);
    };
    const end = this.#value.subscribe(() => {
      if (timer !== undefined) return;
      const delay = throttle.delay(performance.now());
      if (delay > 0) timer = setTimeout(scheduleUpdate, delay);
      else scheduleUpdate();
    });
    // It may have changed between the drawing and now.
    update();
    return () => {
      stop();
      end();
    };
  };
}
