import type { Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { useQuery } from "../../ui/query";

/** The fields that a profile has besides the user (docs/api/protocol.md, "Profile"). */
export interface Profile {
  user: User;
  user_profile: { bio: string | null; accent_color: number | null; pronouns: string | null; banner: string | null };
  mutual_guilds?: { id: Id; nick: string | null }[];
  mutual_friends?: User[];
  guild_member_profile?: { bio: string };
}

export function useProfile(user: Id, guild?: Id) {
  return useQuery(`profiles/${user}/${guild ?? ""}`, (signal) =>
    client.api.get(
      `/users/${user}/profile`,
      { with_mutual_guilds: true, with_mutual_friends: true, guild_id: guild },
      signal,
    ),
  );
}
