import { Permission } from "../../core/model/permissions";
import { type Channel, ChannelType, type Id, type User } from "../../core/model/types";
import { Derived } from "../../core/reactive";
import { client } from "../../core/start";
import { book } from "../emoji/load";
import type { Choice } from "./autocomplete";
import type { Known } from "./wire";

/** Everything that can be named in a channel, and under what names. */
export interface Nameable {
  readonly people: readonly Person[];
  readonly roles: readonly (Choice & { readonly id: Id; readonly color: number })[];
  readonly channels: readonly (Choice & { readonly channel: Channel })[];
  readonly known: Known;
}

export interface Person extends Choice {
  readonly user: User;
  readonly shown: string;
}

/** Computed anew only when somebody is asked for after people, roles or channels have changed. */
export function nameableIn(channel: Id): Derived<Nameable> {
  return new Derived<Nameable>(() => {
    const { store } = client;
    const { guild_id: guild, recipients = [] } = store.channels.get(channel) ?? {};
    const me = store.me.get();
    const members = guild ? [...store.members(guild).values()] : [];
    const users = guild ? members.map(({ user }) => user) : [...recipients, ...(me ? [me] : [])];
    const people = users.map((user) => {
      const shown = store.nameOf(user.id, guild);
      return { key: user.id, names: [shown, user.username, user.global_name ?? ""], user, shown };
    });
    const mayCallAll = (store.permissions({ channel }) & Permission.mentionEveryone) !== 0n;
    const allRoles = guild ? [...store.roles(guild).values()].filter(({ id }) => id !== guild) : [];
    const roles = allRoles
      .filter(({ mentionable }) => mentionable || mayCallAll)
      .map(({ id, name, color }) => ({ key: id, names: [name], id, color }));
    const channels = (guild ? store.channelsOf(guild) : [])
      .filter(({ type }) => type !== ChannelType.category)
      .map((channel) => ({ key: channel.id, names: [channel.name ?? ""], channel }));
    return {
      people,
      roles,
      channels,
      known: {
        people: firstOf(people.map(({ user }) => [user.username, user.id])),
        roles: firstOf(allRoles.map(({ id, name }) => [name, id])),
        channels: firstOf(channels.map(({ channel }) => [channel.name ?? "", channel.id])),
        emoji: firstOf(
          store.guildOrder
            .get()
            .concat(guild ?? [])
            .reverse()
            .flatMap((id) => (store.guilds.get(id)?.emojis ?? []).map((emoji) => [emoji.name, emoji] as const)),
        ),
        character: (name) => book.get()?.character(name),
      },
    };
  });
}

/** By small letters; of two with one name the first one has it. */
function firstOf<V>(entries: readonly (readonly [name: string, value: V])[]): Map<string, V> {
  return new Map([...entries].reverse().map(([name, value]) => [name.toLowerCase(), value]));
}
