import type { Id } from "./model/types";
import { client } from "./start";

/** Loads a large guild's members by name prefix after a debounce. Returns the function that cancels it, for `useEffect`. */
export function searchMembers(guild: Id | undefined, query: string, delayMs: number): (() => void) | undefined {
  if (!query || !guild || !client.store.guilds.peek(guild)?.large) return undefined;
  const timer = setTimeout(() => client.loadMembers(guild, { query }).catch(() => {}), delayMs);
  return () => clearTimeout(timer);
}
