import { overwriteFor, sameOverwrites, stateOf, withState, withView } from "../../../core/model/overwrites";
import { Permission } from "../../../core/model/permissions";
import { type Channel, ChannelType, type Id, isVoice, type Overwrite } from "../../../core/model/types";

export const modes = ["private", "everyone", "read", "roles"] as const;

/** Who may use a channel. Only the mode `roles` has roles. */
export interface Access {
  readonly mode: (typeof modes)[number];
  readonly roles: readonly Id[];
}

/** Closed channels under one heading. `category` is set if that is closed too. */
export interface Group {
  readonly id: Id;
  readonly category: Channel | undefined;
  readonly channels: readonly Channel[];
}

export type Choices = Readonly<Record<Id, Access>>;

const { viewChannel, sendMessages, sendInThreads, createThreads, createPrivateThreads, speak } = Permission;
const writing = sendMessages | sendInThreads | createThreads | createPrivateThreads;

const only = (mode: Access["mode"]): Access => ({ mode, roles: [] });
const keyOf = ({ mode, roles }: Access) => `${mode} ${[...roles].sort()}`;

/** Reads a channel's overwrites, so that a review can be interrupted. */
export function accessOf({ guild_id: guild, permission_overwrites: list = [] }: Channel): Access {
  const everyone = list.find(({ id }) => id === guild);
  if (!everyone) return only("everyone");
  if (stateOf(everyone, viewChannel) !== "deny")
    return only(stateOf(everyone, sendMessages) === "deny" ? "read" : "everyone");
  const roles = list.filter((one) => one.type === 0 && stateOf(one, viewChannel) === "allow").map(({ id }) => id);
  return roles.length > 0 ? { mode: "roles", roles } : only("private");
}

/** The channel's overwrites with this access. Those of members, and all other permissions, stay. */
export function overwritesFor(channel: Channel, { mode, roles }: Access): Overwrite[] {
  const guild = channel.guild_id ?? "";
  const present = channel.permission_overwrites ?? [];
  const added = [guild, ...roles]
    .filter((id) => !present.some((one) => one.id === id))
    .map((id): Overwrite => ({ id, type: 0, allow: "0", deny: "0" }));
  const change = (one: Overwrite): Overwrite => {
    if (one.id === guild) {
      const seen = withState(one, viewChannel, mode === "everyone" || mode === "read" ? "follow" : "deny");
      return withState(seen, isVoice(channel) ? writing | speak : writing, mode === "read" ? "deny" : "follow");
    }
    if (roles.includes(one.id)) return withState(one, viewChannel, "allow");
    return one.type === 0 && stateOf(one, viewChannel) === "allow" ? withState(one, viewChannel, "follow") : one;
  };
  return [...present, ...added].map(change).filter(({ allow, deny }) => allow !== "0" || deny !== "0");
}

/** Groups the closed ones among a guild's channels, which come in the order of the channel list. */
export function groupsOf(all: readonly Channel[], closedIds: readonly Id[]): Group[] {
  const closed = new Set(closedIds);
  const groups = new Map<Id, { id: Id; category: Channel | undefined; channels: Channel[] }>();
  for (const channel of all.filter(({ id }) => closed.has(id))) {
    const isCategory = channel.type === ChannelType.category;
    const id = isCategory ? channel.id : (channel.parent_id ?? "");
    const group = groups.get(id) ?? { id, category: undefined, channels: [] };
    groups.set(id, group);
    if (isCategory) group.category = channel;
    else group.channels.push(channel);
  }
  return [...groups.values()];
}

/** What a choice for the group applies to: its channels, or the category if it has none. */
export const targetsOf = ({ category, channels }: Group) => (channels.length === 0 && category ? [category] : channels);

export const chosenAccess = (channel: Channel, choices: Choices) => choices[channel.id] ?? accessOf(channel);

/** The access that all these channels have. Undefined if they differ. */
export function commonAccess(channels: readonly Channel[], choices: Choices): Access | undefined {
  const all = channels.map((channel) => chosenAccess(channel, choices));
  return new Set(all.map(keyOf)).size === 1 ? all[0] : undefined;
}

/** Whoever sees one of a category's channels must see the category, or the channel would stand outside of it. */
function widest(all: readonly Access[]): Access {
  const mode = (["everyone", "read", "roles"] as const).find((one) => all.some((access) => access.mode === one));
  return mode === "roles" ? { mode, roles: [...new Set(all.flatMap(({ roles }) => roles))] } : only(mode ?? "private");
}

interface Change {
  readonly id: Id;
  readonly overwrites: Overwrite[];
}

function changeOf(channel: Channel, access: Access): Change[] {
  const overwrites = overwritesFor(channel, access);
  const isSame = keyOf(accessOf({ ...channel, permission_overwrites: overwrites })) === keyOf(accessOf(channel));
  return isSame ? [] : [{ id: channel.id, overwrites }];
}

/**
 * The changes, in rounds of which each must be saved before the next begins.
 *
 * A synced channel would open with its category. So one that should not is unsynced while the category changes.
 */
export function planChanges(
  all: readonly Channel[],
  groups: readonly Group[],
  choices: Choices,
  administrator: Id,
): Change[][] {
  // An administrator's own overwrite has no effect, so denying them the view unsyncs a channel and changes nothing else.
  const self = { id: administrator, type: 1 } as const;
  const isDenied = (list: readonly Overwrite[]) => stateOf(overwriteFor(list, self), viewChannel) === "deny";
  const toggled = (list: readonly Overwrite[]) => withView(list, self, isDenied(list) ? "follow" : "deny");
  const first = new Map<Id, Change>();
  const [categories, last]: [Change[], Change[]] = [[], []];
  for (const group of groups) {
    for (const change of group.channels.flatMap((one) => changeOf(one, chosenAccess(one, choices))))
      first.set(change.id, change);
    const { category } = group;
    if (!category) continue;
    const changes = changeOf(category, widest(targetsOf(group).map((one) => chosenAccess(one, choices))));
    categories.push(...changes);
    const inherited = category.permission_overwrites ?? [];
    for (const { id, permission_overwrites: present = [] } of all.filter((one) => one.parent_id === category.id)) {
      const overwrites = first.get(id)?.overwrites ?? [...present];
      if (changes.length > 0 && sameOverwrites(overwrites, inherited)) {
        first.set(id, { id, overwrites: toggled(overwrites) });
        last.push({ id, overwrites });
      } else if (isDenied(overwrites) && !isDenied(inherited)) {
        // An earlier save failed before its last round.
        last.push({ id, overwrites: toggled(overwrites) });
      }
    }
  }
  return [[...first.values()], categories, last].filter((round) => round.length > 0);
}
