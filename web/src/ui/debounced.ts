import { useEffect, useState } from "react";

/** The text once typing has paused. */
export function useDebounced<T extends string>(text: T): T {
  const [debounced, setDebounced] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(text), 250);
    return () => clearTimeout(timer);
  }, [text]);
  return debounced;
}
