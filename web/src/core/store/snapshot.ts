import type { Channel, Id, User } from "../model/types";
import type { GuildCreate, Ready } from "../model/wire";
import { liveTablesOf } from "./live-tables";
import type { MemoryStore } from "./memory-store";

/** This many members of a guild are saved, enough to name recent authors. */
const maxMembers = 250;

/** The store as a READY that would bring it about: what shows at the next start, before the server has said anything. */
export function snapshot(store: MemoryStore): Ready | undefined {
  const user = store.me.get();
  if (!user) return undefined;
  const isTracked = ({ id }: Channel) => store.trackedThreads.peek(id);
  const channels = (place: Id, index = store.channelIds) =>
    (index.peek(place) ?? []).flatMap((id) => {
      const channel = store.channels.peek(id);
      // Scrolling through a forum brings thousands of archived posts. Only those that were opened or are unread are worth keeping.
      if (!channel || (channel.thread_metadata?.archived && !store.readStates.peek(id) && !isTracked(channel)))
        return [];
      const { last = null, seq = 0, epoch = 0 } = store.heads.peek(id) ?? {};
      return [
        { ...channel, last_message_id: last, last_seq: seq, epoch, message_count: store.threadSizes.peek(id) ?? 0 },
      ];
    });
  const users = new Map<Id, User>();
  for (const channel of channels("")) for (const { id } of channel.recipients ?? []) keep(id);
  function keep(id: Id): void {
    const known = store.users.peek(id);
    if (known) users.set(id, known);
  }
  const guilds = [...store.guilds.values()].map((guild): GuildCreate => {
    const self = store.members(guild.id).peek(user.id);
    const members = [...store.members(guild.id).values()].slice(0, maxMembers);
    return {
      ...guild,
      roles: [...store.roles(guild.id).values()],
      channels: channels(guild.id),
      threads: (store.channelIds.peek(guild.id) ?? []).flatMap((id) => channels(id, store.threads)),
      members: self && !members.includes(self) ? [self, ...members] : members,
      presences: [],
      voice_states: [],
    };
  });
  return {
    resume_gateway_url: store.origin.get().replace(/^http/, "ws"),
    user,
    guilds,
    users: [...users.values()],
    private_channels: channels(""),
    relationships: [...store.relationships.values()],
    presences: [],
    read_state: { entries: [...store.readStates.entries()].map(([id, state]) => ({ id, ...state })) },
    deleted_tails: [...store.deletedTails.values()],
    unread_threads: guilds.flatMap(({ threads = [] }) => threads.filter(isTracked)),
    user_settings: store.settings.get(),
    user_guild_settings: { entries: [] },
    saved_tables: Object.fromEntries(liveTablesOf(store).map(([name, table]) => [name, [...table.entries()]])),
  };
}
