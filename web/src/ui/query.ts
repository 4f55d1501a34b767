import type { QueryResult } from "../core/query/queries";
import { queries } from "../core/query/shared";
import { useValue } from "./value";

/**
 * Returns the server's answer to a query, cached by its key:
 * `useQuery(`profile/${id}`, (signal) => client.api.get(`/users/${id}/profile`, {}, signal))`.
 * The last answer shows while a newer one is fetched.
 */
export function useQuery<T>(
  key: string,
  fetch: (signal: AbortSignal) => Promise<T>,
  staleAfter?: number,
): QueryResult<T> {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the request
  return useValue(() => queries.get(key, fetch, staleAfter), [key]);
}
