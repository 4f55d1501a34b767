import type { Id, User } from "../../core/model/types";

export interface Webhook {
  id: Id;
  channel_id: Id;
  name: string;
  avatar: string | null;
  url: string;
  user: User;
}

/** The webhook as the author of its messages. */
export function webhookAuthor({ id, name, avatar, user }: Webhook): User {
  return { ...user, id, username: name, global_name: null, avatar };
}
