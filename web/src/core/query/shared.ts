import { QueryCache } from "./cache";

/** The page's cache: `client.queries`, and what `useQuery` (ui/query.ts) asks. */
export const queries = new QueryCache({
  now: Date.now,
  sleep: (milliseconds) => new Promise((done) => setTimeout(done, milliseconds)),
  isOnline: () => navigator.onLine,
  nextChance: () =>
    new Promise((done) => {
      const signal = AbortSignal.timeout(10_000);
      signal.onabort = () => done();
      addEventListener("online", () => done(), { signal });
    }),
});
