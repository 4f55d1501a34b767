import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import type { QueryResult } from "../../core/query/queries";
import { routePath } from "../../core/routes";
import { client } from "../../core/start";

/** How an imported guild's move stands for the person. */
export interface ImportState {
  /** What the export had no permissions for. Both are empty after the review, and for all but administrators. */
  closed_channel_ids: Id[];
  blank_role_ids: Id[];
  bridged_channel_ids: Id[];
  has_claimed: boolean;
  has_unclaimed: boolean;
  /** The Discord application whose sign-in proves who people are. */
  client_id: Id | null;
  sign_in_url: string | null;
  redirect_uri: string;
}

export const importKey = (guild: Id) => `moving/import/${guild}`;

export const isImported = (guild: Id) => Boolean(client.store.guilds.get(guild)?.features.includes("IMPORTED"));

export const isAdministrator = (guild: Id) => Boolean(client.store.permissions({ guild }) & Permission.administrator);

export const isOwner = (guild: Id) => client.store.guilds.get(guild)?.owner_id === client.store.me.get()?.id;

/** To be read in a view. */
export function importQuery(guild: Id): QueryResult<ImportState> {
  const request = (signal: AbortSignal) => client.api.get(`/guilds/${guild}/import`, {}, signal);
  return client.queries.get(importKey(guild), request, 60_000);
}

/** Undefined until it is loaded, and for a guild that was not imported. To be read in a view. */
export function importOf(guild: Id | undefined): ImportState | undefined {
  return guild && isImported(guild) ? importQuery(guild).data : undefined;
}

export async function changeImport(guild: Id, change: { reviewed?: true; client_id?: Id | null }): Promise<void> {
  client.queries.set(importKey(guild), await client.api.patch(`/guilds/${guild}/import`, change));
}

export const needsReview = (state: ImportState) => state.closed_channel_ids.length + state.blank_role_ids.length > 0;

/** The link that the owner posts on Discord. */
export const memberLink = (guild: Id) =>
  (client.store.origin.get() || location.origin) + routePath({ at: "move", guild });
