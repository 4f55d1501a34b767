import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";

/** An announcement or a log level. */
export interface ExpiringText {
  id: Id;
  text: string;
  expires_at: string | null;
}

export interface Notice {
  id: Id;
  text: string;
  created_at: string;
}

export interface ServerStatus {
  administrator: boolean;
  announcement: ExpiringText | null;
  /** Older nodes leave them out. */
  notices?: Notice[];
}

/** Events keep the queries below fresh, so they are seldom refetched. */
const staleAfterMs = 600_000;

/** Whether the user is an administrator, with the announcement and their notices. */
export const serverStatus = () =>
  client.queries.get(
    "admin standing",
    (signal) => client.api.get<ServerStatus>("/users/@me/server", {}, signal),
    staleAfterMs,
  );

export const canModerate = (guild: Id) => Boolean(client.store.permissions({ guild }) & Permission.manageMessages);

/** The path of a guild's reports, or of the server's. */
export const queuePath = (guild?: Id) => (guild ? `/guilds/${guild}/reports` : "/admin/reports");

/** The open reports of a queue, counted up to two. */
export function openReports(guild?: Id): number {
  const request = (signal: AbortSignal) =>
    client.api.get<{ reports: unknown[] }>(queuePath(guild), { limit: 2 }, signal);
  return client.queries.get(`admin waiting ${guild}`, request, staleAfterMs).data?.reports.length ?? 0;
}
