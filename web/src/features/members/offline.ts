import { hear } from "../../core/event-bus";
import type { Id, Member } from "../../core/model/types";
import { Cell } from "../../core/reactive";
import { client } from "../../core/start";

/** Those of a large community who were asked for so far, in the order of their ids: whoever scrolls on gets the next page. */
export interface Asked {
  readonly ids: readonly Id[];
  readonly isDone: boolean;
}

const page = 200;
const asked = new Map<Id, Cell<Asked>>();
const running = new Set<Id>();

// A new session empties the store.
hear({
  READY() {
    for (const cell of asked.values()) cell.set({ ids: [], isDone: false });
  },
});

export function askedOf(guild: Id): Cell<Asked> {
  let cell = asked.get(guild);
  if (!cell) {
    cell = new Cell<Asked>({ ids: [], isDone: false });
    asked.set(guild, cell);
  }
  return cell;
}

/** Asks for the next ones, once at a time. What fails is asked for again when the end of the list shows again. */
export async function askOn(guild: Id): Promise<void> {
  const cell = askedOf(guild);
  if (running.has(guild) || cell.get().isDone) return;
  running.add(guild);
  try {
    const after = cell.get().ids.at(-1);
    const members = await client.api.get<Member[]>(`/guilds/${guild}/members`, { limit: page, after });
    client.foresee("GUILD_MEMBERS_CHUNK", { guild_id: guild, members });
    cell.update(({ ids }) => ({ ids: [...ids, ...members.map(({ user }) => user.id)], isDone: members.length < page }));
  } catch {
    // The list is complete without them as far as it goes; the line above the messages tells when the server is away.
  } finally {
    running.delete(guild);
  }
}
