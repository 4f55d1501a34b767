import type { Id } from "../../../core/model/types";
import { routePath } from "../../../core/routes";
import type { UserSelection } from "./types";

/** Before any id. */
export const earliest = Date.UTC(2015, 0);
const dayMs = 86_400_000;

export function auditPath(guild: Id, undo?: Id): string {
  return routePath({ at: "guild-settings", guild, page: "audit", ...(undo && { item: undo }) });
}

/** The preview of undoing what somebody did. The server writes `/channels/GUILD/settings/audit?undo=USER&since=MS` too, so keep it. */
export function previewPath(guild: Id, user: Id, since?: number, until?: Id): string {
  return `${auditPath(guild)}?undo=${user}${since ? `&since=${since}` : ""}${until ? `&until=${until}` : ""}`;
}

/** The inverse of `previewPath`. Without a usable time it covers the last day. */
export function parsePreviewPath(path: string, now: number): UserSelection | undefined {
  const query = new URLSearchParams(path.split("?")[1]);
  const [user, until] = ["undo", "until"].map((key) => /^\d{1,20}$/.exec(query.get(key) ?? "")?.[0]);
  const since = Math.floor(Number(query.get("since")));
  if (!user) return undefined;
  return { user, since: since >= earliest && since <= now + dayMs ? since : now - dayMs, ...(until && { until }) };
}
