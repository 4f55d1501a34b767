import type { Id, Message, User } from "../../core/model/types";
import { isByWebhook, RelationshipType } from "../../core/model/types";
import { client } from "../../core/start";

/**
 * Returns the name of a message's author in the place where the message appears. A webhook has the name that it gave itself. To be read in
 * a view.
 */
export function authorName(
  message: Pick<Message, "author" | "webhook_id" | "application_id">,
  guild: Id | undefined,
): string {
  const { author } = message;
  const own = author.global_name || author.username;
  if (isByWebhook(message) || !client.store.users.get(author.id)) return own;
  return client.store.nameOf(author.id, guild);
}

/** The face that the author has there. */
export function authorFace(
  message: Pick<Message, "author" | "webhook_id" | "application_id">,
  guild: Id | undefined,
): User {
  return isByWebhook(message) ? message.author : client.store.faceOf(message.author, guild);
}

/** The ids of the people whom the person has blocked. To be read in a view. */
export function blockedPeople(): readonly Id[] {
  return [...client.store.relationships.values()].flatMap(({ id, type }) =>
    type === RelationshipType.blocked ? id : [],
  );
}

export const isBlocked = (user: Id): boolean => client.store.relationships.get(user)?.type === RelationshipType.blocked;
