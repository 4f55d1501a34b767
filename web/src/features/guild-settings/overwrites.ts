import { Permission } from "../../core/model/permissions";
import type { Id, Overwrite } from "../../core/model/types";

/** A channel's setting for one permission of a role or a member. */
export type Answer = "allow" | "deny" | "follow";

export function answerOf(overwrite: Overwrite, permission: bigint): Answer {
  if (BigInt(overwrite.allow) & permission) return "allow";
  return BigInt(overwrite.deny) & permission ? "deny" : "follow";
}

export function answered(overwrite: Overwrite, permission: bigint, answer: Answer): Overwrite {
  const allow = BigInt(overwrite.allow) & ~permission;
  const deny = BigInt(overwrite.deny) & ~permission;
  return {
    ...overwrite,
    allow: String(answer === "allow" ? allow | permission : allow),
    deny: String(answer === "deny" ? deny | permission : deny),
  };
}

/** The list with one entry in place of the former one with its id, or behind the others. */
export function replaced(list: readonly Overwrite[], overwrite: Overwrite): Overwrite[] {
  const at = list.findIndex(({ id }) => id === overwrite.id);
  return at < 0 ? [...list, overwrite] : list.with(at, overwrite);
}

/** Whether only those whom the channel names see it. */
export function isPrivate(list: readonly Overwrite[], everyone: Id): boolean {
  const overwrite = list.find(({ id }) => id === everyone);
  return overwrite !== undefined && answerOf(overwrite, Permission.viewChannel) === "deny";
}

/** Closes a channel to all but those whom it names, or opens it again. Whoever closes it stays in. */
export function closed(list: readonly Overwrite[], everyone: Id, self: Id, isClosed: boolean): Overwrite[] {
  const find = (id: Id, type: 0 | 1) => list.find((one) => one.id === id) ?? { id, type, allow: "0", deny: "0" };
  const view = Permission.viewChannel;
  const next = replaced(list, answered(find(everyone, 0), view, isClosed ? "deny" : "follow"));
  return isClosed ? replaced(next, answered(find(self, 1), view, "allow")) : next;
}
