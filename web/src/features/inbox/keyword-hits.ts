import { hasReturned } from "../../core/channel-return";
import { serverNow } from "../../core/clock";
import { publish } from "../../core/event-bus";
import { fill } from "../../core/fill";
import { isAfter, timeOf } from "../../core/model/ids";
import type { Channel, Id } from "../../core/model/types";
import { maxAgeMs } from "../../core/notifications/should-notify";
import { declareQuery } from "../../core/query/query";
import { Computed } from "../../core/reactive";
import { client } from "../../core/start";
import { accessEvents } from "./sources";

/** Everybody in a community gets these events at once, so only those who may have lost a hit ask again. */
const mayHaveLost = (_event: unknown, _args: unknown, hits: readonly unknown[] = []) => hits.length > 0;

const hitsQuery = declareQuery("/users/@me/keyword-hits", {
  events: ["KEYWORD_HITS_UPDATE", "RESUMED"],
  eventsIf: {
    ...Object.fromEntries(accessEvents.map((name) => [name, mayHaveLost])),
    // A restored channel and the end of a block can bring hits back.
    CHANNEL_CREATE: hasReturned,
    RELATIONSHIP_REMOVE: () => true,
    RECENT_MENTION_DELETE: mayHaveLost,
    GUILD_MEMBER_UPDATE: ({ user }) => user.id === client.store.me.get()?.id,
    USER_SETTINGS_UPDATE: (changed) => "notification_keywords" in changed,
    // It may have marked hits as unread again.
    MESSAGE_ACK: ({ manual }) => manual,
  },
  staleAfter: Number.POSITIVE_INFINITY,
  isThrottled: true,
})();

/** The unread messages with one of the person's keywords, by channel and the newest first. */
const unreadHits = new Computed(() => {
  const { store } = client;
  const listed = store.settings.get().notification_keywords?.length ? hitsQuery.read().data : undefined;
  return new Map<Id, Id[]>(
    listed?.map(({ channel_id: id, message_ids }) => [
      id,
      message_ids.filter((hit) => isAfter(hit, store.readUpTo(id))),
    ]),
  );
});

/** The number of unread hits in a channel, or in all. Read it inside `useValue`. */
export function hitCount(channel?: Id): number {
  const hits = unreadHits.get();
  return (channel ? (hits.get(channel) ?? []) : [...hits.values()].flat()).length;
}

/** The channels that have unread hits, with the threads that the person does not follow. */
export function channelsWithHits(): Channel[] {
  return [...unreadHits.get()].flatMap(([id, hits]) => (hits.length > 0 && client.store.channels.get(id)) || []);
}

/** Hands each channel's newest hit to the notifier, and takes back those that are gone. */
export function followHits(): void {
  const startedAt = serverNow();
  let known = new Map<Id, Id[]>();
  const compare = () => {
    const former = known;
    known = unreadHits.get();
    for (const [channel, ids] of former) {
      const gone = ids.filter((id) => !known.get(channel)?.includes(id));
      if (gone.length > 0) publish({ t: "KEYWORD_HITS_ENDED", d: { channel_id: channel, ids: gone } });
    }
    for (const [channel, [newest]] of known) {
      if (newest) fill.messageId(channel, newest);
      if (!newest || !isAfter(newest, former.get(channel)?.[0])) continue;
      if (timeOf(newest) < Math.max(startedAt, serverNow() - maxAgeMs)) continue;
      client.api.get(`/channels/${channel}/messages/${newest}`).then(
        (message) => known.get(channel)?.includes(newest) && publish({ t: "KEYWORD_HIT", d: message }),
        // The inbox shows it in any case, unless it is gone.
        () => {},
      );
    }
  };
  unreadHits.subscribe(compare);
  compare();
}
