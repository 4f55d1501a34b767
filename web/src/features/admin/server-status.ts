import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";

/** An announcement or a log level. */
export interface Order {
  id: Id;
  text: string;
  expires_at: string | null;
}

export interface Notice {
  id: Id;
  text: string;
  created_at: string;
}

export interface Standing {
  administrator: boolean;
  announcement: Order | null;
  /** Older nodes leave them out. */
  notices?: Notice[];
}

/** Events keep the answers below fresh, so they are seldom asked again. */
const staleAfter = 600_000;

/** The person's standing on the server. */
export const standing = () =>
  client.queries.answer(
    "admin standing",
    (signal) => client.api.get<Standing>("/users/@me/server", {}, signal),
    staleAfter,
  );

export const moderates = (guild: Id) => Boolean(client.store.permissions({ guild }) & Permission.manageMessages);

/** The path of a guild's reports, or of the server's. */
export const queuePath = (guild?: Id) => (guild ? `/guilds/${guild}/reports` : "/admin/reports");

/** The open reports of a queue, counted up to two. */
export function openReports(guild?: Id): number {
  const ask = (signal: AbortSignal) => client.api.get<{ reports: unknown[] }>(queuePath(guild), { limit: 2 }, signal);
  return client.queries.answer(`admin waiting ${guild}`, ask, staleAfter).data?.reports.length ?? 0;
}
