import type { Id } from "../../core/model/types";
import type { Place } from "../../ui/list/scroll-position";

/** Where somebody stood in each channel, by message: they come back there. It lasts as long as the tab, through reloads. */
const name = "flux-places";
const most = 100;
const places = new Map<Id, Exclude<Place, "end">>(stored());

function stored(): [Id, Exclude<Place, "end">][] {
  try {
    const found = JSON.parse(sessionStorage.getItem(name) ?? "[]");
    return Array.isArray(found) ? found.filter(isPlace) : [];
  } catch {
    return [];
  }
}

function isPlace(entry: unknown): entry is [Id, Exclude<Place, "end">] {
  if (!Array.isArray(entry) || typeof entry[0] !== "string") return false;
  const { key, offset } = (entry[1] ?? {}) as { key?: unknown; offset?: unknown };
  return typeof key === "string" && /^\d+$/.test(key) && typeof offset === "number";
}

export const placeIn = (channel: Id): Exclude<Place, "end"> | undefined => places.get(channel);

export function keepPlace(channel: Id, place: Place): void {
  places.delete(channel);
  if (place !== "end") places.set(channel, place);
  for (const oldest of [...places.keys()].slice(0, -most)) places.delete(oldest);
}

globalThis.addEventListener?.("pagehide", () => {
  try {
    sessionStorage.setItem(name, JSON.stringify([...places]));
  } catch {
    // Without a memory they last as long as the page.
  }
});
