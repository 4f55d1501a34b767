import { Cell } from "./reactive";

/**
 * A small value that this browser remembers between visits, and shares with its other tabs. Where the browser keeps nothing, as in some private
 * windows, it lasts as long as the page. `read` takes what was stored, by this version or another one, and answers undefined to what it
 * cannot use.
 */
export function remembered<T>(key: string, initial: T, read: (stored: unknown) => T | undefined): Cell<T> {
  const name = `flux-${key}`;
  const parse = (text: string | null | undefined): T => {
    try {
      return (text ? read(JSON.parse(text)) : undefined) ?? initial;
    } catch {
      return initial;
    }
  };
  const cell = new Cell(parse(attempted(() => localStorage.getItem(name))));
  let stored = cell.get();
  cell.watch(() => {
    if (cell.get() === stored) return;
    stored = cell.get();
    attempted(() => localStorage.setItem(name, JSON.stringify(stored)));
  });
  globalThis.addEventListener?.("storage", (event: StorageEvent) => {
    if (event.key !== name) return;
    stored = parse(event.newValue);
    cell.set(stored);
  });
  return cell;
}

function attempted<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch {
    return undefined;
  }
}

/** Reads an object whose values are all texts. */
export function readTexts(stored: unknown): Readonly<Record<string, string>> | undefined {
  if (typeof stored !== "object" || stored === null) return undefined;
  return Object.fromEntries(
    Object.entries(stored).filter((entry): entry is [string, string] => typeof entry[1] === "string"),
  );
}

/** Reads a list of texts. */
export function readList(stored: unknown): readonly string[] | undefined {
  return Array.isArray(stored) ? stored.filter((one): one is string => typeof one === "string") : undefined;
}
