import type { Id, Message, User } from "../../core/model/types";
import { client } from "../../core/start";

/**
 * Returns the name of a message's author in the place where the message appears. A webhook has the name that it gave itself. To be read in
 * a view.
 */
export function authorName(
  { author, webhook_id: webhook }: Pick<Message, "author" | "webhook_id">,
  guild: Id | undefined,
): string {
  const own = author.global_name || author.username;
  if (webhook || !client.store.users.get(author.id)) return own;
  return client.store.nameOf(author.id, guild);
}

/** The face that the author has there. */
export function authorFace(
  { author, webhook_id: webhook }: Pick<Message, "author" | "webhook_id">,
  guild: Id | undefined,
): User {
  return webhook ? author : client.store.faceOf(author, guild);
}
