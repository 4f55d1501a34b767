import { hear } from "../../core/event-bus";
import type { Id } from "../../core/model/types";
import { Cell } from "../../core/reactive";
import { client } from "../../core/start";
import type { Heard } from "./tally";

interface Vote {
  message_id: Id;
  user_id: Id;
  answer_id: number;
  count: number;
}

/** At this many polls all are forgotten, and those on the screen are fetched again. */
const capacity = 200;

/** The votes heard in this session, by message. They are not in the channel's log, so a new session fetches the counts. */
export const heard = new Cell<ReadonlyMap<Id, Heard>>(new Map());

function forget(): void {
  heard.set(new Map());
  client.queries.invalidate("poll/");
}

function note({ message_id: message, user_id: user, answer_id: answer, count }: Vote, isAdded: boolean): void {
  if (heard.get().size >= capacity) forget();
  const former = heard.get().get(message);
  const own = user === client.store.me.get()?.id && { isOwn: isAdded };
  heard.update((all) => new Map(all).set(message, { ...former, [answer]: { ...former?.[answer], count, ...own } }));
}

export function followVotes(): void {
  hear({
    MESSAGE_POLL_VOTE_ADD: (vote: Vote) => note(vote, true),
    MESSAGE_POLL_VOTE_REMOVE: (vote: Vote) => note(vote, false),
    READY: forget,
    LOGGED_OUT: () => heard.set(new Map()),
  });
}
