import type { Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { useQuery } from "../../ui/query";

/** The application behind a bot: it belongs to a person, and has a user that writes. */
export interface Application {
  id: Id;
  name: string;
  bot?: User;
  verify_key: string;
  interactions_endpoint_url: string | null;
}

const key = "applications";

export function useApplications() {
  return useQuery(key, (signal) => client.api.get<Application[]>("/applications", {}, signal));
}

export function refreshApplications(): void {
  client.queries.invalidate(key);
}

/** A new token; the former one is void. */
export async function newToken(application: Id): Promise<string> {
  const { token } = await client.api.post<{ token: string }>(`/applications/${application}/bot`, {});
  return token;
}

/** The bot gets a role of its own, unless it has no permissions. */
export async function addBotToGuild(application: Id, guild: Id, permissions: string): Promise<void> {
  await client.api.post(`/oauth2/authorize?client_id=${application}&scope=bot`, {
    guild_id: guild,
    permissions,
    authorize: true,
  });
}
