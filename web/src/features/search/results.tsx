import { useEffect, useRef, useState } from "react";
import { searchStrings } from "strings/search";
import { wait } from "../../core/api/rate-limit";
import type { SearchResults } from "../../core/api/routes.generated";
import { subscribe } from "../../core/event-bus";
import { errorMessage } from "../../core/i18n/error-messages";
import { formatLongDate } from "../../core/i18n/times";
import { timeOf } from "../../core/model/ids";
import type { Id } from "../../core/model/types";
import { channelQuery } from "../../core/query/common";
import { Button } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { Slot } from "../slots/slots";
import { named } from "./choices";
import { groupByPost } from "./groups";
import { Hit } from "./hit";
import type { FoundMessage } from "./matches";
import { type Reading, read } from "./query";
import { type Origin, type Scope, search } from "./request";
import { Chips, Notes } from "./understood";

const pageSize = 25;
/** The server gives no page beyond this hit. */
const lastHit = 10_000;
const orders = { newest: "sort_order=desc", oldest: "sort_order=asc", best: "sort_by=relevance" };
type Order = keyof typeof orders;

interface State {
  answer?: { reading: Reading; found: SearchResults };
  error?: unknown;
  isBuilding?: boolean;
}

/**
 * Asks for one page, and again while the index is being built. Nothing is cached: a search that is repeated wants news.
 * A search that is continued `from` a place goes on until it has a hit.
 */
function useFound(
  text: string,
  { guild, channel, forum, place }: Scope,
  order: Order,
  offset: number,
  from: Id | undefined,
) {
  const [state, setState] = useState<State>({});
  // Names are looked up once for all pages.
  const understood = useRef<Promise<Reading> | null>(null);
  useEffect(() => {
    const [stop, scope] = [new AbortController(), { guild, channel, place }];
    let bound = from;
    let shown: Id[] = [];
    const ask = async () => {
      while (!stop.signal.aborted) {
        understood.current ??= read(text, (filter, name) => named(filter, name, scope));
        const reading = await understood.current;
        const query = new URLSearchParams(`${reading.parameters}&${orders[order]}&offset=${offset}`);
        // `in:` names the channels itself.
        if (forum && !query.has("channel_id")) {
          query.set("channel_id", forum);
          query.set("include_threads", "true");
        }
        if (bound) query.set(order === "oldest" ? "min_id" : "max_id", bound);
        const found = await search(scope, `${query}`, stop.signal);
        if ("messages" in found) {
          if (bound && found.total_results === 0 && found.continue_from) {
            bound = found.continue_from;
            setState({});
            continue;
          }
          // Each hit would fetch its archived thread otherwise.
          for (const thread of found.threads) channelQuery(thread.id).set(thread);
          shown = found.messages.flat().map(({ id }) => id);
          return setState({ answer: { reading, found } });
        }
        // Authors are found through the index too.
        if (reading.invalid.length > 0) understood.current = null;
        setState({ isBuilding: true });
        await wait(found.retry_after * 1000);
      }
    };
    ask().catch((error: unknown) => stop.signal.aborted || setState({ error }));
    const askAgain = () => ask().catch(() => {});
    const unsubscribe = subscribe({
      MESSAGE_DELETE: ({ id }) => shown.includes(id) && askAgain(),
      // A hidden tab does not hear that a hit was deleted.
      WATCH_RESUMED: askAgain,
    });
    return () => {
      unsubscribe();
      stop.abort();
    };
  }, [text, guild, channel, forum, place, order, offset, from]);
  return state;
}

/** A hit, and the page of results that has it. */
export interface HitPosition {
  order: Order;
  offset: number;
  /** Where the search was continued each time that its budget had ended it. */
  continued?: Id[];
  /** Whether it has found nothing before the last of these places. */
  isFirst?: boolean;
  message?: Id;
}

interface ResultsProps {
  text: string;
  scope: Scope;
  start: HitPosition | undefined;
  onOpen(hit: HitPosition, at: Origin): void;
  onSearch(text: string): void;
}

/** The hits of one search, page by page. Another text or scope needs another key. */
export function Results({ text, scope, start, onOpen, onSearch }: ResultsProps) {
  const t = useStrings(searchStrings);
  const [page, setPage] = useState<HitPosition>(start ?? { order: "newest", offset: 0 });
  const { order, offset, continued = [], isFirst = false, message: opened } = page;
  const isContinued = continued.length > 0;
  const { answer, error, isBuilding } = useFound(text, scope, order, offset, continued.at(-1));
  const status = useRef<HTMLOutputElement>(null);
  if (error) {
    return (
      <>
        <p className="search-note" role="alert">
          {`${t.failed}: ${errorMessage(error)}`}
        </p>
        <button type="button" className="search-offer" onClick={() => onSearch(text)}>
          {t.retry}
        </button>
      </>
    );
  }
  const found = answer?.found;
  const total = found?.total_results ?? 0;
  const isCutShort = found?.exact_total === false;
  const rest = found?.continue_from;
  const isWhole = found?.exact_total && !isContinued;
  const reach = isCutShort && !rest ? lastHit : Math.min(total, lastHit);
  const show = (position: HitPosition) => {
    setPage(position);
    status.current?.focus();
  };
  const turn = (by: number) =>
    show(
      offset + by < 0
        ? { order, offset: 0, continued: continued.slice(0, -1) }
        : { order, offset: offset + by, continued, isFirst },
    );
  const atLeast = t.foundAtLeast(total > pageSize ? total - (total % pageSize) : total);
  const counted = isCutShort || isContinued ? atLeast : t.found(total);
  const none = isContinued && !isFirst ? t.noMore : t.none;
  const summary = total ? counted : rest ? t.noneYet : none;
  const waiting = isBuilding ? t.building : t.searching;
  const propsOf = (message: FoundMessage) => ({
    message,
    scope,
    isReturnedTo: message.id === opened,
    onOpen: (at: Origin) => onOpen({ order, offset, continued, isFirst, message: message.id }, at),
  });
  return (
    <>
      {answer && <Chips text={text} {...answer} onSearch={onSearch} />}
      <div className="search-line">
        <output ref={status} tabIndex={-1}>
          {found ? summary : waiting}
        </output>
        {(total > 1 || rest || order !== "newest") && (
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
      {answer && <Notes text={text} {...answer} onSearch={onSearch} />}
      {isWhole && total <= 1 && order === "newest" && found.terms.filter((one) => !one.excluded).length > 1 && (
        <button type="button" className="search-offer" onClick={() => show({ order: "best", offset: 0 })}>
          {t.someWords}
        </button>
      )}
      <ol aria-label={t.results}>
        {groupByPost(found?.messages.flat() ?? [], found?.threads ?? []).map(({ post, first, further }) => (
          <Hit key={first.id} {...propsOf(first)}>
            {further.length > 0 && (
              <ol>
                {further.map((message) => (
                  <Hit key={message.id} {...propsOf(message)} isFurther />
                ))}
              </ol>
            )}
            {post && <Slot name="found-post" props={{ post, hits: [first, ...further].map(({ id }) => id) }} />}
          </Hit>
        ))}
      </ol>
      {rest && (
        <>
          <p className="search-note">
            {(order === "oldest" ? t.searchedUntil : t.searchedSince)(formatLongDate(timeOf(rest)))}
          </p>
          <button
            type="button"
            className="search-offer"
            onClick={() =>
              show({
                order,
                offset: 0,
                continued: [...continued.filter((id) => id !== rest), rest],
                isFirst: (isFirst || !isContinued) && total === 0,
              })
            }
          >
            {order === "oldest" ? t.searchNewer : t.searchOlder}
          </button>
        </>
      )}
      {(reach > pageSize || offset > 0 || isContinued) && (
        <div className="search-line">
          <Button kind="plain" disabled={offset === 0 && !isContinued} onClick={() => turn(-pageSize)}>
            {t.previous}
          </Button>
          {offset / pageSize + 1}
          {isWhole && ` / ${Math.ceil(reach / pageSize)}`}
          <Button kind="plain" disabled={offset + pageSize >= reach} onClick={() => turn(pageSize)}>
            {t.next}
          </Button>
        </div>
      )}
    </>
  );
}
