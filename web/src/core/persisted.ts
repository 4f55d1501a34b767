import { Cell } from "./reactive";

/**
 * A cell that is saved in `localStorage` and shared between tabs; without storage it lasts as long as the page. `read` validates the stored
 * value, which any version may have written, and returns undefined to reject it.
 */
export function persisted<T>(key: string, initial: T, read: (stored: unknown) => T | undefined): Cell<T> {
  const name = `flux-${key}`;
  const parse = (text: string | null | undefined): T => {
    try {
      return (text ? read(JSON.parse(text)) : undefined) ?? initial;
    } catch {
      return initial;
    }
  };
  const cell = new Cell(parse(orUndefined(() => localStorage.getItem(name))));
  let stored = cell.get();
  cell.subscribe(() => {
    if (cell.get() === stored) return;
    stored = cell.get();
    orUndefined(() => localStorage.setItem(name, JSON.stringify(stored)));
  });
  globalThis.addEventListener?.("storage", (event: StorageEvent) => {
    if (event.key !== name) return;
    stored = parse(event.newValue);
    cell.set(stored);
  });
  return cell;
}

function orUndefined<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch {
    return undefined;
  }
}

export function parseStringRecord(stored: unknown): Readonly<Record<string, string>> | undefined {
  if (typeof stored !== "object" || stored === null) return undefined;
  return Object.fromEntries(
    Object.entries(stored).filter((entry): entry is [string, string] => typeof entry[1] === "string"),
  );
}

export function parseStringList(stored: unknown): readonly string[] | undefined {
  return Array.isArray(stored) ? stored.filter((one): one is string => typeof one === "string") : undefined;
}
