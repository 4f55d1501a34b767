import { useEffect, useState } from "react";

/** Searches count against a strict rate limit, so they wait for this pause in typing. */
export const typingPauseMs = 500;

/** The value once it has stopped changing, such as a text when typing pauses. */
export function useDebounced<T extends string | boolean>(value: T): T {
  const [debounced, setDebounced] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(value), 250);
    return () => clearTimeout(timer);
  }, [value]);
  return debounced;
}
