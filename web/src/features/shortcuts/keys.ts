type KeyPress = Pick<KeyboardEvent, "key" | "shiftKey" | "ctrlKey" | "altKey" | "metaKey">;

/** Names a key press as tooltips do: "Ctrl+Shift+U". On a Mac, Command counts as Ctrl, and Control is left to the text field. */
export function shortcutName({ key, ctrlKey, metaKey, altKey, shiftKey }: KeyPress, isMac: boolean): string {
  if (isMac ? ctrlKey : metaKey) return "";
  const parts = [(ctrlKey || metaKey) && "Ctrl", altKey && "Alt", shiftKey && "Shift"];
  return [...parts, key.length === 1 ? key.toUpperCase() : key].filter(Boolean).join("+");
}

/** The first entry after `current` that is wanted, going round in either direction. */
export function nextAfter<T>(
  list: readonly T[],
  current: number,
  by: -1 | 1,
  predicate: (one: T) => boolean = () => true,
): T | undefined {
  const after = [...list.slice(current + 1), ...list.slice(0, Math.max(0, current))];
  return (by > 0 ? after : after.reverse()).find(predicate);
}
