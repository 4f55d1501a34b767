import { useMemo, useSyncExternalStore } from "react";
import { Computed, shallowEqual, type Value } from "../core/reactive";

/**
 * Returns the value that the function computes from cells, tables and other values of core; the view is drawn again when it changes. List
 * its other dependencies in `deps`. A list that holds the same things as before counts as unchanged.
 */
export function useValue<T>(compute: () => T, deps: readonly unknown[]): T {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the caller lists them, as for useMemo
  const [subscribe, get] = useMemo(() => externalStore(new Computed(compute, same)), deps);
  return useSyncExternalStore(subscribe, get);
}

/** Returns stable functions for `useSyncExternalStore`, which resubscribes when they change. */
export function externalStore<T>(value: Value<T>) {
  return [(listener: () => void) => value.subscribe(listener), () => value.get()] as const;
}

function same<T>(a: T, b: T): boolean {
  return Object.is(a, b) || (Array.isArray(a) && Array.isArray(b) && shallowEqual(a, b));
}
