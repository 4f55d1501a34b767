import { QueryCache } from "./cache";

/** The page's cache: `client.queries`, and what `useQuery` (ui/query.ts) asks. */
export const queries = new QueryCache({
  now: Date.now,
  sleep: (milliseconds) => new Promise((done) => setTimeout(done, milliseconds)),
  online: () =>
    navigator.onLine
      ? Promise.resolve()
      : new Promise((done) => addEventListener("online", () => done(), { once: true })),
});
