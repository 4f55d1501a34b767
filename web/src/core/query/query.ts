// An outdated query is fetched at once only if a view is reading it. Call `invalidate` only for what no option can say,
// such as a retry button. With `isThrottled`, events cause three requests at once, and then one in three seconds.
// `common.ts` has the queries for a user, a channel and a message.

import { queryString } from "../api/http";
import type { GetPattern, IdsOf, QueryOf, ResponseOf, WritePrefix } from "../api/route-types";
import { onEach, subscribe } from "../event-bus";
import type { EventOf, Events } from "../event-map";
import { client } from "../start";
import type { Freshness, QueryRequest, QueryResult } from "./cache";
import { queries } from "./shared";

export interface QueryOptions<Args, T> extends Freshness<T> {
  /** The events that outdate it. Below `/guilds/ID` or `/channels/ID`, only those of that guild or channel do. */
  readonly events?: readonly (keyof Events)[];
  /** More events, each with the test of whether it outdates a result. */
  readonly eventsIf?: {
    readonly [Name in keyof Events]?: (d: Events[Name], args: Args, data: T | undefined) => unknown;
  };
  /** The page's own writes at or below these paths outdate it, also those that fail. */
  readonly writes?: readonly WritePrefix[];
  /** Its events come in floods, so they cause only a few requests. */
  readonly isThrottled?: boolean;
  /** Each view fetches its own, and never shows an earlier result. */
  readonly isPerView?: boolean;
}

/** A declared query with its arguments. */
export interface Query<T> extends QueryRequest<T> {
  /** Call it inside `useValue`. It fetches a missing or stale result. */
  read(view?: string): QueryResult<T>;
  /** Stores the result in place of a request. If events outdate the query, a write's response may be older than they are: use `update`. */
  set(data: T): void;
  /** Shows a change at once, while the query is fetched again. */
  update(change: (data: T) => T): void;
  invalidate(): void;
}

/**
 * Declares the query of a GET route. The returned function takes an id for each `{}`, and then the route's parameters.
 * `params` are sent with every request, and `isPublic` needs no login.
 */
export function declareQuery<P extends GetPattern>(
  pattern: P,
  options: NoInfer<QueryOptions<RouteArgs<P>, ResponseOf<"GET", P>> & { params?: QueryOf<P>; isPublic?: boolean }> = {},
) {
  const [start, ...parts] = pattern.split("{}");
  const pathOf = (...args: unknown[]) => {
    const params = args[parts.length];
    const path = start + parts.map((part, index) => encodeURIComponent(String(args[index])) + part).join("");
    return path + (typeof params === "string" ? `?${params}` : queryString({ ...options.params, ...Object(params) }));
  };
  // The pattern's type has checked the path.
  const load = (args: unknown[], signal: AbortSignal): Promise<ResponseOf<"GET", P>> =>
    client.api[options.isPublic ? "getPublic" : "get"]<P>(pathOf(...args) as never, undefined, signal);
  return declareCustomQuery<RouteArgs<P>, ResponseOf<"GET", P>>(pathOf, load, options);
}

/** The parameters may also be the query string of an address. */
type RouteArgs<P extends string> = [...IdsOf<P>, params?: QueryOf<P> | string];

let declarations = 0;

/** Declares a query that is more than one GET. Its results are told apart by their paths. */
export function declareCustomQuery<Args extends unknown[], T>(
  pathOf: (...args: Args) => string,
  load: (args: NoInfer<Args>, signal: AbortSignal) => Promise<T>,
  declared: NoInfer<QueryOptions<Args, T>> = {},
) {
  type Own = Query<T> & { path: string; args: Args };
  // The copy is this declaration's identity, also where several share their options.
  const options = { ...declared };
  const number = ++declarations;
  const invalidate = (matches: (query: Own, data: T | undefined) => unknown, isThrottled?: boolean) =>
    queries.invalidate((query, data) => query.options === options && matches(query as Own, data as T), isThrottled);
  const { events = [], eventsIf = {}, writes, isThrottled } = options;
  const isOutdated = <Name extends keyof Events>(event: EventOf<Name>, query: Own, data: T | undefined) =>
    options.eventsIf?.[event.t]?.(event.d, query.args, data) ??
    (events.includes(event.t) && concerns(event.d, query.path));
  const names = [...events, ...(Object.keys(eventsIf) as (keyof Events)[])];
  if (names.length > 0)
    subscribe(onEach(names, (event) => invalidate((...all) => isOutdated(event, ...all), isThrottled)));
  if (writes) {
    subscribe({
      WRITE_ENDED: (written) =>
        writes.some((prefix) => isBelow(written, prefix)) && invalidate(({ path }) => mayOverlap(written, path)),
    });
  }
  const bind = (...args: Args): Query<T> => {
    const path = pathOf(...args);
    const query: Own = {
      key: `${number} ${path}`,
      path,
      args,
      options,
      fetch: (signal) => load(args, signal),
      read: (view) => queries.get(query, options.isPerView ? view : ""),
      set: (data) => queries.set(query, data),
      update(change) {
        queries.update(query, change);
        query.invalidate();
      },
      invalidate: () => invalidate((other) => other.path === path),
    };
    return query;
  };
  return Object.assign(bind, { invalidateAll: () => invalidate(() => true) });
}

const segmentsOf = (path: string) => path.split("?", 1).join().split("/");

/** The guild or the channel that a path lies in. */
function placeOf(path: string): { kind?: "guilds" | "channels"; id?: string } {
  const [, kind, id] = segmentsOf(path);
  return (kind === "guilds" || kind === "channels") && id && Number(id) ? { kind, id } : {};
}

/** Whether an event is about a path's guild or channel. One that names none may be. */
function concerns(d: unknown, path: string): boolean {
  const { kind, id } = placeOf(path);
  const ids: { guild_id?: string; channel_id?: string; id?: string } = typeof d === "string" ? { id: d } : Object(d);
  return !kind || ((kind === "guilds" ? ids.guild_id : ids.channel_id) ?? ids.id ?? id) === id;
}

function isBelow(path: string, prefix: string): boolean {
  const segments = segmentsOf(path);
  return prefix.split("/").every((one, index) => one === "{}" || one === segments[index]);
}

function mayOverlap(a: string, b: string): boolean {
  const [one, other] = [placeOf(a), placeOf(b)];
  return one.kind !== other.kind || one.id === other.id;
}
