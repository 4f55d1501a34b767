import type { Id, Message, User } from "../../core/model/types";
import { isByWebhook, RelationshipType } from "../../core/model/types";
import { client } from "../../core/start";

/** Returns the author's display name in the guild, or a webhook's own name. Read it inside `useValue`. */
export function authorName(
  message: Pick<Message, "author" | "webhook_id" | "application_id">,
  guild: Id | undefined,
): string {
  const { author } = message;
  const own = author.global_name || author.username;
  if (isByWebhook(message) || !client.store.users.get(author.id)) return own;
  return client.store.nameOf(author.id, guild);
}

export function displayAuthor(
  message: Pick<Message, "author" | "webhook_id" | "application_id">,
  guild: Id | undefined,
): User {
  return isByWebhook(message) ? message.author : client.store.displayUser(message.author, guild);
}

export function blockedUsers(): readonly Id[] {
  return [...client.store.relationships.values()].flatMap(({ id, type }) =>
    type === RelationshipType.blocked ? id : [],
  );
}

export const isBlocked = (user: Id): boolean => client.store.relationships.get(user)?.type === RelationshipType.blocked;
