interface Press {
  readonly key: string;
  readonly shiftKey: boolean;
  readonly ctrlKey: boolean;
  readonly altKey: boolean;
  readonly metaKey: boolean;
}

/** A press as tips name it: "Ctrl+Shift+U". On a Mac, Command stands for Ctrl, and Control is left to the text field, which has uses for it. */
export function nameOf({ key, ctrlKey, metaKey, altKey, shiftKey }: Press, isMac: boolean): string {
  if (isMac ? ctrlKey : metaKey) return "";
  const parts = [(ctrlKey || metaKey) && "Ctrl", altKey && "Alt", shiftKey && "Shift"];
  return [...parts, key.length === 1 ? key.toUpperCase() : key].filter(Boolean).join("+");
}

/** The first entry after `current` that is wanted, going round in either direction. */
export function nextAfter<T>(
  list: readonly T[],
  current: number,
  by: -1 | 1,
  isWanted: (one: T) => boolean = () => true,
): T | undefined {
  const after = [...list.slice(current + 1), ...list.slice(0, Math.max(0, current))];
  return (by > 0 ? after : after.reverse()).find(isWanted);
}
