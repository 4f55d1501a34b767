import { type Channel, ChannelType, type Id } from "../../core/model/types";
import { type DropPosition, reorder } from "../../ui/sortable";

/** A channel's new place, as `PATCH /guilds/{guild}/channels` takes it. */
export interface Move {
  readonly id: Id;
  readonly position: number;
  readonly parent_id: Id | null;
  readonly lock_permissions?: boolean;
}

const isCategory = ({ type }: Channel) => type === ChannelType.category;

/**
 * Returns the moves that put a channel or a category before, after or into another. `list` is the channels as they show: those without a
 * category first, then category by category.
 */
export function movesForDrop(list: readonly Channel[], id: Id, spot: DropPosition, otherId: Id): Move[] {
  const channel = list.find((one) => one.id === id);
  let other = list.find((one) => one.id === otherId);
  if (!channel || !other || channel === other) return [];
  if (isCategory(channel)) {
    // A category goes beside the one that the other channel stands in.
    if (!isCategory(other)) other = list.find((one) => one.id === other?.parent_id);
    if (!other) return insertAt(list.filter(isCategory), channel, null, "first");
    return renumber(reorder(list.filter(isCategory), channel, spot === "before" ? "before" : "after", other), null);
  }
  if (isCategory(other)) {
    const parent = spot === "before" ? null : other.id;
    return insertAt(within(list, parent), channel, parent, "last");
  }
  const parent = other.parent_id ?? null;
  const siblings = within(list, parent);
  const all = siblings.includes(channel) ? siblings : [...siblings, channel];
  return renumber(reorder(all, channel, spot, other), parent);
}

/** Returns the moves that take a channel up or down by one place, even into the next category. */
export function movesForStep(list: readonly Channel[], id: Id, by: -1 | 1): Move[] {
  const channel = list.find((one) => one.id === id);
  if (!channel) return [];
  const alike = list.filter((one) => isCategory(one) === isCategory(channel));
  const other = alike[alike.indexOf(channel) + by];
  const isNear = other && (isCategory(channel) || (other.parent_id ?? null) === (channel.parent_id ?? null));
  if (isNear) return movesForDrop(list, id, by < 0 ? "before" : "after", other.id);
  if (isCategory(channel)) return [];
  const homes: (Id | null)[] = [null, ...list.filter(isCategory).map((category) => category.id)];
  const parent = homes[homes.indexOf(channel.parent_id ?? null) + by];
  return parent === undefined ? [] : insertAt(within(list, parent), channel, parent, by < 0 ? "last" : "first");
}

function within(list: readonly Channel[], parent: Id | null): Channel[] {
  return list.filter((one) => !isCategory(one) && (one.parent_id ?? null) === parent);
}

function insertAt(siblings: Channel[], channel: Channel, parent: Id | null, end: "first" | "last"): Move[] {
  const rest = siblings.filter((one) => one !== channel);
  return renumber(end === "first" ? [channel, ...rest] : [...rest, channel], parent);
}

/** Numbers channels in their order; those that stay as they are need no change. */
function renumber(order: readonly Channel[], parent: Id | null): Move[] {
  return order
    .map((channel, position) => ({ channel, move: { id: channel.id, position, parent_id: parent } }))
    .filter(({ channel, move }) => channel.position !== move.position || (channel.parent_id ?? null) !== parent)
    .map(({ move }) => move);
}
