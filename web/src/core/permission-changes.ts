import { subscribe } from "./event-bus";
import type { Id } from "./model/types";

/** Calls `refresh` once after each burst of events that may change permissions in a guild. Returns the unsubscribe function. */
export function onPermissionChange(guild: Id, user: Id | undefined, refresh: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const soon = () => {
    clearTimeout(timer);
    timer = setTimeout(refresh, 200);
  };
  const ifHere = ({ guild_id }: { guild_id?: Id | undefined }) => guild_id === guild && soon();
  const unsubscribe = subscribe({
    READY: soon,
    GUILD_UPDATE: ({ id }) => id === guild && soon(),
    GUILD_MEMBER_UPDATE: (member) => member.user.id === user && ifHere(member),
    GUILD_ROLE_CREATE: ifHere,
    GUILD_ROLE_UPDATE: ifHere,
    GUILD_ROLE_DELETE: ifHere,
    CHANNEL_CREATE: ifHere,
    CHANNEL_UPDATE: ifHere,
  });
  return () => {
    clearTimeout(timer);
    unsubscribe();
  };
}
