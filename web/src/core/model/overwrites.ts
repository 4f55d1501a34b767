import { Permission } from "./permissions";
import type { Id, Overwrite } from "./types";

/** A channel's setting for one permission of a role or a member. */
export type OverwriteState = "allow" | "deny" | "follow";

export function stateOf(overwrite: Overwrite, permission: bigint): OverwriteState {
  if (BigInt(overwrite.allow) & permission) return "allow";
  return BigInt(overwrite.deny) & permission ? "deny" : "follow";
}

export function withState(overwrite: Overwrite, permission: bigint, state: OverwriteState): Overwrite {
  const allow = BigInt(overwrite.allow) & ~permission;
  const deny = BigInt(overwrite.deny) & ~permission;
  return {
    ...overwrite,
    allow: String(state === "allow" ? allow | permission : allow),
    deny: String(state === "deny" ? deny | permission : deny),
  };
}

/** Replaces the overwrite with the same id, or appends it. */
export function withOverwrite(list: readonly Overwrite[], overwrite: Overwrite): Overwrite[] {
  const at = list.findIndex(({ id }) => id === overwrite.id);
  return at < 0 ? [...list, overwrite] : list.with(at, overwrite);
}

/** Whether only those whom the channel names see it. */
export function isPrivate(list: readonly Overwrite[], everyone: Id): boolean {
  const overwrite = list.find(({ id }) => id === everyone);
  return overwrite !== undefined && stateOf(overwrite, Permission.viewChannel) === "deny";
}

/** Makes a channel private or public. The user who makes it private keeps access. */
export function withPrivacy(list: readonly Overwrite[], everyone: Id, self: Id, isHidden: boolean): Overwrite[] {
  const find = (id: Id, type: 0 | 1) => list.find((one) => one.id === id) ?? { id, type, allow: "0", deny: "0" };
  const view = Permission.viewChannel;
  const next = withOverwrite(list, withState(find(everyone, 0), view, isHidden ? "deny" : "follow"));
  return isHidden ? withOverwrite(next, withState(find(self, 1), view, "allow")) : next;
}
