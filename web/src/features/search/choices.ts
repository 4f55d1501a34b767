import type { Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { type Filter, traits } from "./query";

/** A guild, or else one direct conversation. */
export interface Scope {
  guild: Id | undefined;
  channel: Id;
}

interface Choice {
  id: Id;
  /** The value to type. */
  name: string;
  shown?: string;
}

/** The values of a filter that contain a text. */
export async function choicesOf(filter: Filter | undefined, text: string, scope: Scope): Promise<Choice[]> {
  const wanted = text.toLowerCase();
  const all = await candidates(filter, text, scope);
  return all.filter(({ name, shown = "" }) => `${name}\n${shown}`.toLowerCase().includes(wanted));
}

/** The ids that a typed name stands for. A username goes before the names that people choose freely. */
export async function idsOf(filter: Filter, name: string, scope: Scope): Promise<Id[]> {
  if (/^\d{15,19}$/.test(name)) return [name];
  const choices = await choicesOf(filter, name, scope);
  const named = choices.filter((choice) => choice.name.toLowerCase() === name);
  return (named.length > 0 ? named : choices.filter(({ shown }) => shown?.toLowerCase() === name)).map(({ id }) => id);
}

async function candidates(filter: Filter | undefined, text: string, { guild, channel }: Scope): Promise<Choice[]> {
  const { store, api } = client;
  if (filter === "has" || filter === "pinned") {
    return (filter === "has" ? traits : ["true", "false"]).map((name) => ({ id: name, name }));
  }
  if (filter === "in") {
    const places = guild ? store.channelsOf(guild).filter(({ type }) => type !== 4) : [];
    return places.map(({ id, name }) => ({ id, name: name ?? "" }));
  }
  if (filter !== "from" && filter !== "mentions") return [];
  if (!guild) {
    const { recipients = [] } = await api.get(`/channels/${channel}`);
    return [...recipients, store.me.get()].flatMap((user) => (user ? person({ user }) : []));
  }
  const lists = ([text ? "members/search" : "members", "imported-authors"] as const).map(
    (path) => api.get(`/guilds/${guild}/${path}`, { query: text, limit: 100 }) as Promise<Listed[]>,
  );
  return (await Promise.all(lists)).flat().map(person);
}

/** A member, or an imported author. */
interface Listed {
  user: User;
  nick?: string | null;
  name?: string;
}

function person({ user, nick, name = user.username }: Listed): Choice {
  return { id: user.id, name, shown: nick || user.global_name || name };
}
