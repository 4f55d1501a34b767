import { useEffect, useRef, useState } from "react";
import { searchStrings } from "strings/search";
import { subscribe } from "../../core/event-bus";
import { errorMessage } from "../../core/i18n/error-messages";
import type { Id, Message } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { idsOf, type Scope } from "./choices";
import { Hit } from "./hit";
import { parametersOf, UnknownValue } from "./query";

interface Found {
  total_results: number;
  /** False while there may be more hits than the total says. */
  exact_total?: boolean;
  messages: Message[][];
  doing_deep_historical_index: boolean;
}

const pageSize = 25;
/** The server gives no page beyond this hit. */
const lastHit = 10_000;
const orders = { newest: "sort_order=desc", oldest: "sort_order=asc", best: "sort_by=relevance" };
type Order = keyof typeof orders;

async function pathOf(text: string, scope: Scope) {
  const parameters = await parametersOf(text, (filter, name) => idsOf(filter, name, scope));
  return `${scope.guild ? (`/guilds/${scope.guild}` as const) : (`/channels/${scope.channel}` as const)}/messages/search?${parameters.toString()}` as const;
}

/** Counts all hits, once for all pages. If that fails, the pages still work. */
function useTotal(text: string, { guild, channel }: Scope, isNeeded: boolean) {
  const [total, setTotal] = useState<number>();
  useEffect(() => {
    setTotal(undefined);
    if (!isNeeded) return;
    const stop = new AbortController();
    pathOf(text, { guild, channel })
      .then((path) => client.api.get(`${path}&limit=1`, {}, stop.signal) as Promise<Partial<Found>>)
      .then((answer) => setTotal(answer.total_results))
      .catch(() => {});
    return () => stop.abort();
  }, [text, guild, channel, isNeeded]);
  return total;
}

/**
 * Asks for one page, and again while the index is being built. Nothing is cached: a search that is repeated wants news.
 * Counting a common word takes far longer than finding its page, so the total may follow.
 */
function useFound(text: string, { guild, channel }: Scope, order: Order, offset: number) {
  const [state, setState] = useState<{ found?: Found; error?: unknown; isBuilding?: boolean }>({});
  useEffect(() => {
    const stop = new AbortController();
    const ask = async () => {
      const path =
        `${await pathOf(text, { guild, channel })}&${orders[order]}&offset=${offset}&exact_total=false` as const;
      while (!stop.signal.aborted) {
        const answer = await client.api.get(path, {}, stop.signal);
        if ("messages" in answer) return setState({ found: answer });
        setState({ isBuilding: true });
        await new Promise((resolve) => setTimeout(resolve, answer.retry_after * 1000));
      }
    };
    ask().catch((error: unknown) => stop.signal.aborted || setState({ error }));
    // A hidden tab does not hear that a hit was deleted.
    const unsubscribe = subscribe({ WATCH_RESUMED: () => ask().catch(() => {}) });
    return () => {
      unsubscribe();
      stop.abort();
    };
  }, [text, guild, channel, order, offset]);
  return state;
}

/** A hit, and the page of results that has it. */
export interface HitPosition {
  order: Order;
  offset: number;
  message?: Id;
}

interface ResultsProps {
  text: string;
  scope: Scope;
  start: HitPosition | undefined;
  onOpen(hit: HitPosition): void;
}

/** The hits of one search, page by page. */
export function Results({ text, scope, start, onOpen }: ResultsProps) {
  const t = useStrings(searchStrings);
  const [{ order, offset, message: opened }, setPage] = useState<HitPosition>(start ?? { order: "newest", offset: 0 });
  const { found, error, isBuilding } = useFound(text, scope, order, offset);
  const isCutShort = found?.exact_total === false;
  const counted = useTotal(text, scope, isCutShort);
  const total = counted ?? found?.total_results ?? 0;
  const describe =
    isCutShort && counted === undefined ? t.foundAtLeast : (count: number) => (count ? t.found(count) : t.none);
  const status = useRef<HTMLOutputElement>(null);
  if (error) {
    return (
      <p className="search-note" role="alert">
        {error instanceof UnknownValue
          ? `${t.unknown(`${error.filter}:${error.message}`)} ${t[error.filter]}`
          : errorMessage(error)}
      </p>
    );
  }
  const reach = Math.min(total, lastHit);
  const turn = (by: number) => {
    setPage({ order, offset: offset + by });
    status.current?.focus();
  };
  const waiting = isBuilding ? t.building : t.searching;
  return (
    <>
      <div className="search-line">
        <output ref={status} tabIndex={-1}>
          {found ? describe(total) : waiting}
        </output>
        {reach > 1 && (
          <select
            aria-label={t.order}
            value={order}
            onChange={(event) => setPage({ order: event.target.value as Order, offset: 0 })}
          >
            {(Object.keys(orders) as Order[]).map((name) => (
              <option key={name} value={name}>
                {t[name]}
              </option>
            ))}
          </select>
        )}
      </div>
      {found?.doing_deep_historical_index && <p className="search-note">{t.behind}</p>}
      <ol aria-label={t.results}>
        {found?.messages.flat().map((message) => (
          <Hit
            key={message.id}
            message={message}
            guild={scope.guild}
            text={text}
            isReturnedTo={message.id === opened}
            onOpen={() => onOpen({ order, offset, message: message.id })}
          />
        ))}
      </ol>
      {(reach > pageSize || offset > 0) && (
        <div className="search-line">
          <Button kind="plain" disabled={offset === 0} onClick={() => turn(-pageSize)}>
            {t.previous}
          </Button>
          {offset / pageSize + 1} / {Math.ceil(reach / pageSize)}
          <Button kind="plain" disabled={offset + pageSize >= reach} onClick={() => turn(pageSize)}>
            {t.next}
          </Button>
        </div>
      )}
    </>
  );
}
