import { useEffect } from "react";
import type { QueryResult } from "../../core/query/queries";
import { client } from "../../core/start";

/** Fetches a query again some time after each answer, so that a slow request is never cut off. */
export function usePolling(key: string, result: QueryResult<unknown>, pauseMs: number): void {
  useEffect(() => {
    if (result.loading) return;
    const timer = setTimeout(() => client.queries.invalidate(key), pauseMs);
    return () => clearTimeout(timer);
  }, [key, result, pauseMs]);
}
