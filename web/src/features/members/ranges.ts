import { subscribe } from "../../core/event-bus";
import { Op } from "../../core/gateway/payloads";
import { type Id, RelationshipType } from "../../core/model/types";
import type { MemberListUpdate } from "../../core/model/wire";
import { client } from "../../core/start";
import { Table } from "../../core/store/table";
import { Throttle } from "../../core/throttle";
import { applyUpdate, type MemberPage } from "./groups";

/** The `d` of op 14 (docs/api/extensions.md, "Member list"). */
interface Request {
  readonly guild_id?: Id;
  readonly channel_id?: Id;
  readonly range: readonly [number, number] | null;
}

/** Dragging the scroll bar passes many ranges that nobody reads. */
const scrollDelayMs = 80;
const nothing: Request = { range: null };

/** Each guild's latest page. It shows until the next one comes, also beside another channel with the same overwrites. */
export const memberPages = new Table<MemberPage>();

let wanted = nothing;
let sent = nothing;
/** The gateway closes a connection that sends more than 120 payloads a minute. */
const requests = new Throttle(send, { burst: 10, intervalMs: 1500 });

/** Follows rows of a channel's member list, in place of any others. Returns the function that stops, for `useEffect`. */
export function followRange(guild: Id, channel: Id, range: readonly [number, number]): () => void {
  wanted = { guild_id: guild, channel_id: channel, range };
  requests.request(sent.channel_id === channel ? scrollDelayMs : 0);
  return () => {
    wanted = nothing;
    requests.request();
  };
}

function send(): void {
  const d = document.hidden ? nothing : wanted;
  if (JSON.stringify(d) !== JSON.stringify(sent)) client.send({ op: Op.memberList, d });
  sent = d;
}

/** A range ends with its connection. */
function sendAgain(): void {
  sent = nothing;
  requests.request();
}

/** The store drops a former friend's presence. A new range brings all its rows' presences again. */
function reload(): void {
  if (!sent.range) return;
  client.send({ op: Op.memberList, d: nothing });
  sendAgain();
}

document.addEventListener("visibilitychange", () => requests.request());
subscribe({
  READY: sendAgain,
  RESUMED: sendAgain,
  RELATIONSHIP_REMOVE: ({ type }) => type === RelationshipType.friend && reload(),
  RELATIONSHIP_ADD: ({ type }) => type === RelationshipType.blocked && reload(),
  MEMBER_LIST_UPDATE: (d: MemberListUpdate) =>
    memberPages.put(d.guild_id, applyUpdate(memberPages.peek(d.guild_id), d)),
  GUILD_DELETE: ({ id }: { id: Id }) => memberPages.delete(id),
  LOGGED_OUT: () => memberPages.clear(),
});
