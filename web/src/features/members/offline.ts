import { subscribe } from "../../core/event-bus";
import type { Id, Member } from "../../core/model/types";
import { Cell } from "../../core/reactive";
import { client } from "../../core/start";

/** The members of a large guild that were paged in so far, in id order. */
export interface LoadedMembers {
  readonly ids: readonly Id[];
  readonly isDone: boolean;
}

const pageSize = 200;
const loaded = new Map<Id, Cell<LoadedMembers>>();
const running = new Set<Id>();

// A new session empties the store.
subscribe({
  READY() {
    for (const cell of loaded.values()) cell.set({ ids: [], isDone: false });
  },
});

export function loadedMembers(guild: Id): Cell<LoadedMembers> {
  let cell = loaded.get(guild);
  if (!cell) {
    cell = new Cell<LoadedMembers>({ ids: [], isDone: false });
    loaded.set(guild, cell);
  }
  return cell;
}

/** Loads the next page, one request at a time. A failed one is retried when the end of the list shows again. */
export async function loadMoreMembers(guild: Id): Promise<void> {
  const cell = loadedMembers(guild);
  if (running.has(guild) || cell.get().isDone) return;
  running.add(guild);
  try {
    const after = cell.get().ids.at(-1);
    const members = await client.api.get<Member[]>(`/guilds/${guild}/members`, { limit: pageSize, after });
    client.applyOptimistic("GUILD_MEMBERS_CHUNK", { guild_id: guild, members });
    cell.update(({ ids }) => ({
      ids: [...ids, ...members.map(({ user }) => user.id)],
      isDone: members.length < pageSize,
    }));
  } catch {
    // The list is complete without them as far as it goes; the line above the messages tells when the server is away.
  } finally {
    running.delete(guild);
  }
}
