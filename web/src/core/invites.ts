import type { Id, Invite } from "./model/types";
import { listKey } from "./query/lists";
import { routePath } from "./routes";
import { client } from "./start";

/** Where the person's application to a guild is shown. */
export const applicationPath = (guild: Id) => `/member-verification/${guild}` as const;

async function hasApplied(guild: Id): Promise<boolean> {
  return (await client.api.get("/users/@me/join-request-guilds")).some(({ id }) => id === guild);
}

/** Uses an invite, unless the person is a member. Returns the path to open: its channel, or the guild's application form. */
export async function acceptInvite({ code, guild, channel }: Invite): Promise<string> {
  if (!client.store.guilds.peek(guild.id)) {
    // A registration through the invite has started the application, and may have taken the invite's last use.
    if (guild.features?.includes("MEMBER_VERIFICATION_MANUAL_APPROVAL") && (await hasApplied(guild.id))) {
      return applicationPath(guild.id);
    }
    const used = await client.api.post(`/invites/${code}`, {});
    if (used.show_verification_form) {
      client.queries.invalidate(listKey("join_requests"));
      return applicationPath(guild.id);
    }
  }
  return routePath({ at: "channel", guild: guild.id, channel: channel.id });
}
