import { useMemo, useSyncExternalStore } from "react";
import { Derived, sameList, type Value } from "../core/reactive";

/**
 * Returns the value that the function computes from cells, tables and other values of core; the view is drawn again when it changes. List
 * its other dependencies in `inputs`. A list that holds the same things as before counts as unchanged.
 */
export function useValue<T>(compute: () => T, inputs: readonly unknown[]): T {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the caller lists them, as for useMemo
  const [watch, get] = useMemo(() => storeOf(new Derived(compute, same)), inputs);
  return useSyncExternalStore(watch, get);
}

/** React does extra work after each drawing that passes it other functions than the one before. */
export function storeOf<T>(value: Value<T>) {
  return [(listener: () => void) => value.watch(listener), () => value.get()] as const;
}

function same<T>(a: T, b: T): boolean {
  return Object.is(a, b) || (Array.isArray(a) && Array.isArray(b) && sameList(a, b));
}
