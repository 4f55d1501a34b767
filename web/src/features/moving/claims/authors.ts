import type { Id, User } from "../../../core/model/types";
import { client } from "../../../core/start";

/** The placeholder of somebody whose messages were imported. */
export interface Author {
  user: User;
  name: string;
  roles: Id[];
  message_count: number;
}

export interface ClaimedAuthor extends Author {
  claimed_by: User;
  /** By Discord's sign-in or the bot's link, not by an administrator. */
  proven: boolean;
  can_undo: boolean;
}

export interface Claim {
  author: Author;
  user: User;
}

export const nameOf = (author: Author) => author.user.global_name || author.name;

export const authorPath = (guild: Id, author: Author) => `/guilds/${guild}/imported-authors/${author.user.id}` as const;

/** No event tells of claims. */
export function refreshClaims(): void {
  client.queries.invalidate("claims/");
  client.queries.invalidate("moving/import/");
}

/** The unclaimed authors with a text in their name. To be read in a view. */
export function authorsOf(guild: Id, query: string) {
  return client.queries.get(`claims/${guild}/authors/${query}`, (signal) =>
    client.api.get(`/guilds/${guild}/imported-authors`, { query, limit: 8 }, signal),
  );
}

export const maxClaimedShown = 25;

/** The same of the claimed ones, newest first. For administrators. */
export function claimedAuthorsOf(guild: Id, query: string) {
  return client.queries.get(
    `claims/${guild}/claimed/${query}`,
    (signal) =>
      client.api.get(
        `/guilds/${guild}/imported-authors`,
        { claimed: true, query, limit: maxClaimedShown },
        signal,
      ) as Promise<ClaimedAuthor[]>,
  );
}

/** The person's own waiting claim; for an administrator, everybody's. To be read in a view. */
export function claimsOf(guild: Id) {
  return client.queries.get(`claims/${guild}/waiting`, (signal) =>
    client.api.get(`/guilds/${guild}/author-claims`, {}, signal),
  );
}
