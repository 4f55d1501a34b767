import { Computed } from "../../core/reactive";

/** Runs `act` on each change of a computed value, for the life of the page. */
export function watch<T>(compute: () => T, act: (value: T, previous: T) => void): void {
  const computed = new Computed(compute);
  let last = computed.get();
  computed.subscribe(() => {
    const previous = last;
    last = computed.get();
    if (last !== previous) act(last, previous);
  });
}
