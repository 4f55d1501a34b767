import { frecencyOf, lastVisitTo } from "../../core/frecency";
import {
  type Channel,
  ChannelType,
  type Guild,
  type Id,
  isVoice,
  RelationshipType,
  type User,
} from "../../core/model/types";
import { client } from "../../core/start";
import { type Match, match } from "./match";

/** Something that one can jump to. */
export type Target = { key: string; name: string; near: string; match: Match } & (
  | { kind: "channel"; channel: Channel }
  | { kind: "guild"; guild: Guild }
  | { kind: "person"; user: User }
  | { kind: "event"; guild: Guild }
);

const maxResults = 12;
const none: Match = { score: 0, marks: [] };

type Found = { target: Target; rank: number };
type Fit = Match & { readonly name?: string };

/** Discord's prefixes, which narrow the search to one kind. */
const prefixes: Readonly<Record<string, (target: Target) => boolean>> = {
  "#": (target) => target.kind === "channel" && Boolean(target.channel.guild_id) && !isVoice(target.channel),
  "!": (target) => target.kind === "channel" && isVoice(target.channel),
  "@": (target) => target.kind === "person" || (target.kind === "channel" && !target.channel.guild_id),
  "*": (target) => target.kind === "guild",
};

/** What the quick switcher lists. Without text the previous channel comes first, so that Enter goes back to it. */
export function switcherTargets(typed: string, now: number, open: Id | undefined): Target[] {
  const filter = prefixes[typed.charAt(0)];
  if (typed) return findTargets(filter ? typed.slice(1) : typed, now, filter);
  const others = rankTargets("", now).filter(({ key }) => key !== open);
  const previous = others
    .filter(({ kind, key }) => kind === "channel" && lastVisitTo(key) > 0)
    .sort((a, b) => lastVisitTo(b.key) - lastVisitTo(a.key))
    .slice(0, 1);
  return [...new Set([...previous, ...others])].slice(0, maxResults);
}

/** Returns the best matches by score and frecency. Without text, mentions come first. With a `filter`, unused targets show too. */
export function findTargets(typed: string, now: number, filter?: (target: Target) => boolean): Target[] {
  return rankTargets(typed, now, filter).slice(0, maxResults);
}

function rankTargets(typed: string, now: number, filter?: (target: Target) => boolean): Target[] {
  const { store } = client;
  const found: Found[] = [];
  const add = (target: Target, names: readonly (string | null | undefined)[], extra = 0) => {
    const use = frecencyOf(target.key, now);
    const fit: Fit | undefined = typed ? bestOf(typed, names) : none;
    if (!fit || (filter ? !filter(target) : !typed && use + extra === 0)) return;
    // Only what stands in the name that shows can be marked there.
    const shown = fit.name === undefined || fit.name === target.name ? fit : { ...fit, marks: [] };
    found.push({ target: { ...target, match: shown }, rank: fit.score + 0.3 * (1 - 1 / (1 + use)) + extra });
  };

  for (const guild of store.guilds.values()) {
    add({ kind: "guild", key: guild.id, name: guild.name, near: "", match: none, guild }, [guild.name]);
    for (const { id, name } of typed ? (store.events.get(guild.id) ?? []) : []) {
      add({ kind: "event", key: id, name, near: guild.name, match: none, guild }, [name], -0.05);
    }
    for (const channel of store
      .channelsOf(guild.id)
      .flatMap((one) => (store.isAgeGated(one) ? one : [one, ...store.threadsOf(one.id)]))) {
      if (channel.type === ChannelType.category) continue;
      const isMentioned = store.unread({ channel: channel.id }).mentions > 0;
      const name = channel.name ?? "";
      const names = [name, `${name} ${guild.name}`];
      add(
        { kind: "channel", key: channel.id, name, near: guild.name, match: none, channel },
        names,
        isMentioned ? 0.2 : 0,
      );
    }
  }
  const talksWith = new Set<string>();
  for (const channel of store.directChannels()) {
    const peer = channel.type === ChannelType.direct ? channel.recipients?.[0] : undefined;
    if (peer) talksWith.add(peer.id);
    const name = store.titleOf(channel);
    const names = [name, ...(channel.recipients ?? []).map(({ username }) => username)];
    const isMentioned = store.unread({ channel: channel.id }).mentions > 0;
    const near = peer ? `@${peer.username}` : "";
    add({ kind: "channel", key: channel.id, name, near, match: none, channel }, names, isMentioned ? 0.3 : 0.05);
  }
  if (typed) {
    const me = store.me.get()?.id;
    for (const user of store.users.values()) {
      if (user.id === me || talksWith.has(user.id)) continue;
      const relationship = store.relationships.get(user.id);
      if (relationship?.type === RelationshipType.blocked) continue;
      const name = relationship?.nickname || user.global_name || user.username;
      const extra = relationship?.type === RelationshipType.friend ? 0.1 : -0.1;
      const target = { kind: "person" as const, key: user.id, name, near: `@${user.username}`, match: none, user };
      add(target, [name, user.username], extra);
    }
  }
  return found.sort((a, b) => b.rank - a.rank).map(({ target }) => target);
}

function bestOf(typed: string, names: readonly (string | null | undefined)[]): Fit | undefined {
  let best: Fit | undefined;
  for (const name of names) {
    const fit = name ? match(typed, name) : undefined;
    if (fit && name && (!best || fit.score > best.score)) best = { ...fit, name };
  }
  return best;
}
