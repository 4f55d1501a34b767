import type { Id, User } from "../../core/model/types";
import { client } from "../../core/start";

/** The placeholder of somebody whose messages were imported. */
export interface Author {
  user: User;
  name: string;
  roles: Id[];
  message_count: number;
}

export interface Claim {
  author: Author;
  user: User;
}

/** The unclaimed authors with a text in their name. To be read in a view. */
export function authorsOf(guild: Id, query = "") {
  return client.queries.get(`claims/${guild}/authors/${query}`, (signal) =>
    client.api.get<Author[]>(`/guilds/${guild}/imported-authors`, { query, limit: 8 }, signal),
  );
}

/** The person's own waiting claim; for an administrator, everybody's. To be read in a view. */
export function claimsOf(guild: Id) {
  return client.queries.get(`claims/${guild}/waiting`, (signal) =>
    client.api.get<Claim[]>(`/guilds/${guild}/author-claims`, {}, signal),
  );
}
