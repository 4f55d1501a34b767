import type { Id, User } from "../../../core/model/types";
import { client } from "../../../core/start";
import type { NameOf } from "./audit-text";

/** Names what a guild has, and the users of a response. They get usernames, because anybody can take another's display name. */
export function namesInGuild(guild: Id, users: readonly User[]): NameOf {
  const usernames = new Map(users.map(({ id, username }) => [id, username]));
  return (id) =>
    usernames.get(id) ??
    client.store.users.get(id)?.username ??
    client.store.channels.get(id)?.name ??
    client.store.roles(guild).get(id)?.name;
}
