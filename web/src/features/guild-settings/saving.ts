import { optimistic } from "../../core/actions";
import { errorMessage } from "../../core/i18n/error-messages";
import type { Guild } from "../../core/model/types";
import { client } from "../../core/start";
import { toast } from "../../ui/toast";

/** Saves a form and shows its changes at once. Answers whether it worked; if not, they are taken back and a toast says why. */
export async function save(
  failed: string,
  path: `/guilds/${string}` | `/guilds/${string}/roles/${string}` | `/channels/${string}`,
  saved: object,
  changes: object,
  event: (value: object) => readonly [string, unknown],
): Promise<boolean> {
  // A picture has no address until the server has stored it.
  const shown = Object.fromEntries(Object.entries(changes).filter(([key]) => key !== "icon" && key !== "banner"));
  try {
    await optimistic([event({ ...saved, ...shown })], [event(saved)], async () =>
      client.applyOptimistic(...event(await client.api.patch(path, changes))),
    );
    return true;
  } catch (error) {
    toast(`${failed}: ${errorMessage(error)}`);
    return false;
  }
}

/** Saves fields of the community itself. Its event replaces the roles, so they go along. */
export function saveGuild(failed: string, guild: Guild, changes: object): Promise<boolean> {
  return save(failed, `/guilds/${guild.id}`, guild, changes, (next) => [
    "GUILD_UPDATE",
    { roles: [...client.store.roles(guild.id).values()], ...next },
  ]);
}
