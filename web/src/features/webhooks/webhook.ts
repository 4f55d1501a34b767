import type { Id, User } from "../../core/model/types";

export interface Webhook {
  id: Id;
  channel_id: Id;
  name: string;
  avatar: string | null;
  token: string;
  url: string;
  user: User;
}

/** The webhook by which a channel follows an announcement channel. It has no source while its creator cannot read that. */
export interface Follower extends Omit<Webhook, "token" | "url"> {
  source_guild?: { name: string };
  source_channel?: { name: string };
}

/** The webhook as the author of its messages. */
export function webhookAuthor({ id, name, avatar, user }: Follower): User {
  return { ...user, id, username: name, global_name: null, avatar };
}

/** The address for tools that accept only Discord's host. It reaches this server through `flux bot run`. */
export function discordAddress({ id, token }: Webhook): string {
  return `https://discord.com/api/webhooks/${id}/${token}`;
}
