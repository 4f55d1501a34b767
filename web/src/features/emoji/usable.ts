import type { GuildEmoji, Id } from "../../core/model/types";
import { client } from "../../core/start";

/** The emoji of a community that the person's roles allow. To be read in a view. */
export function usableEmoji(guild: Id): readonly GuildEmoji[] {
  const { store } = client;
  const isHeld = (role: Id) =>
    role === guild ||
    store
      .members(guild)
      .get(store.me.get()?.id ?? "")
      ?.roles.includes(role);
  return store.guilds.get(guild)?.emojis.filter(({ roles }) => !roles?.length || roles.some(isHeld)) ?? [];
}
