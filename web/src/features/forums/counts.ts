import { useEffect } from "react";
import { queryString } from "../../core/api/http";
import { onEach, subscribe } from "../../core/event-bus";
import type { Id } from "../../core/model/types";
import { declareQuery } from "../../core/query/query";
import { client } from "../../core/start";
import { useQuery } from "../../ui/query";
import { type Filter, statesOf, tagQueryOf } from "./filter";

const countsQuery = declareQuery("/channels/{}/threads/counts", { isPerView: true });

/** The server stops counting here. */
const limit = 1000;
/** A message's event runs ahead of its commit, and a busy forum has many. */
const delayMs = 1000;

/** How many posts with the filter's tags each state has, as a text. Undefined for a choice that is no state, and during a search. */
export function useCounts(forum: Id, filter: Filter): (status: Filter["status"]) => string | undefined {
  const tags = queryString(tagQueryOf(filter)).slice(1);
  const { data: counts } = useQuery(countsQuery(forum, tags));
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const outdate = () => {
      timer = undefined;
      countsQuery(forum, tags).invalidate();
    };
    const unsubscribe = subscribe(
      // A post that is moved away names only its new forum, so every post's event counts.
      onEach(["THREAD_CREATE", "THREAD_UPDATE", "THREAD_DELETE", "POST_STATE_UPDATE"], ({ d }) => {
        if (d.guild_id === client.store.channels.peek(forum)?.guild_id) timer ??= setTimeout(outdate, delayMs);
      }),
    );
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  }, [forum, tags]);
  return (status) => {
    const states = statesOf(status);
    if (!counts || !states || filter.text) return undefined;
    const sum = states.reduce((total, state) => total + counts[state], 0);
    return sum < limit ? String(sum) : `${limit - 1}+`;
  };
}
