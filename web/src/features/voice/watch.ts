import { Derived } from "../../core/reactive";

/** Acts on each change of a computed value, for as long as the page lives. */
export function follow<T>(compute: () => T, act: (value: T, former: T) => void): void {
  const derived = new Derived(compute);
  let last = derived.get();
  derived.watch(() => {
    const former = last;
    last = derived.get();
    if (last !== former) act(last, former);
  });
}
