import { useEffect } from "react";
import { subscribe } from "../../core/event-bus";
import { type Id, RelationshipType } from "../../core/model/types";
import { client } from "../../core/start";
import { Throttle } from "../../core/throttle";

/** Somebody whose presence is on screen, and a guild to ask for it, if the view knows one. */
interface Shown {
  readonly user: Id;
  readonly guild: Id | undefined;
}

const refreshMs = 30_000;
const batchDelayMs = 50;
const batchSize = 100;

const shown = new Set<Shown>();
/** The people to ask for, with the guild that is asked. */
const due = new Map<Id, Id>();
const requests = new Throttle(askNextGuild, { burst: 8, intervalMs: 3000 });

/**
 * Keeps a person's entry in `store.presences` fresh while a view shows it. The gateway sends only the presences of friends and of the
 * member list's rows by itself.
 */
export function useFreshPresence(user: Id | undefined, guild?: Id): void {
  useEffect(() => {
    if (!user) return;
    const entry = { user, guild };
    shown.add(entry);
    enqueue(entry);
    return () => {
      shown.delete(entry);
    };
  }, [user, guild]);
}

function enqueue({ user, guild }: Shown): void {
  const { store } = client;
  // A card also shows a friend's roles, which come with the answer.
  if (!guild && store.relationships.peek(user)?.type === RelationshipType.friend) return;
  const shared = guild ?? store.guildOrder.get().find((id) => store.members(id).peek(user));
  if (!shared) return;
  due.set(user, shared);
  requests.request(batchDelayMs);
}

function askNextGuild(): void {
  const [guild] = due.values();
  if (!guild) return;
  const users = [...due.keys()].filter((user) => due.get(user) === guild).slice(0, batchSize);
  for (const user of users) due.delete(user);
  // It fails only while disconnected, and the next refresh asks again.
  client.loadMembers(guild, { users }).catch(() => {});
  if (due.size > 0) requests.request();
}

function refresh(): void {
  if (!document.hidden) shown.forEach(enqueue);
}

setInterval(refresh, refreshMs);
document.addEventListener("visibilitychange", refresh);
subscribe({ READY: refresh, LOGGED_OUT: () => due.clear() });
