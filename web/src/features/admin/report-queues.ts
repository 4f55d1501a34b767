import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";

/** Events keep the queues fresh, so they are seldom refetched. */
const staleAfterMs = 600_000;

export const canModerate = (guild: Id) => Boolean(client.store.permissions({ guild }) & Permission.manageMessages);

/** The path of a guild's reports, or of the server's. */
export const queuePath = (guild?: Id) => (guild ? (`/guilds/${guild}/reports` as const) : "/admin/reports");

/** The open reports of a queue, counted up to two. */
export function openReports(guild?: Id): number {
  const request = (signal: AbortSignal) => client.api.get(queuePath(guild), { limit: 2 }, signal);
  return client.queries.get(`admin waiting ${guild}`, request, staleAfterMs).data?.reports.length ?? 0;
}
