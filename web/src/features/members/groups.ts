import { foldText } from "../../core/i18n/fold";
import { channelPermissions, guildPermissions, Permission } from "../../core/model/permissions";
import type { Channel, Guild, Id, Member, Role } from "../../core/model/types";

/** A row of the member list: a group's header or a member. */
export type MemberRow = { head: Id | "here" | "offline"; count: number } | { member: Member };

const keys = new WeakMap<Member, string>();

/** Returns the sort key of a name: without capitals and marks, so that Ärzte stand at A. Kept, because there are many. */
function sortKey(member: Member): string {
  let key = keys.get(member);
  if (key === undefined) {
    key = foldText(member.nick || member.user.global_name || member.user.username);
    keys.set(member, key);
  }
  return key;
}

export function byName(a: Member, b: Member): number {
  const [one, other] = [sortKey(a), sortKey(b)];
  return one < other ? -1 : one > other ? 1 : 0;
}

/** Groups online members by their highest hoisted role, then lists the other online members, then the offline ones. */
export function groupMembers(
  members: readonly Member[],
  roles: readonly Role[],
  isOnline: (user: Id) => boolean,
): MemberRow[] {
  const apart = roles.filter(({ hoist }) => hoist).sort((a, b) => b.position - a.position || (a.id < b.id ? -1 : 1));
  const groups = new Map<Id, Member[]>([...apart.map(({ id }) => id), "here", "offline"].map((id) => [id, []]));
  for (const member of members) {
    const role = isOnline(member.user.id)
      ? (apart.find(({ id }) => member.roles.includes(id))?.id ?? "here")
      : "offline";
    groups.get(role)?.push(member);
  }
  return [...groups].flatMap(([head, group]) =>
    group.length === 0 ? [] : [{ head, count: group.length }, ...group.sort(byName).map((member) => ({ member }))],
  );
}

/** Who may view a channel. Members with the same roles get the same answer, which is found once. */
export function viewersOf(
  guild: Pick<Guild, "id" | "owner_id">,
  channel: Pick<Channel, "permission_overwrites">,
  roleOf: (id: Id) => Role | undefined,
): (member: Member) => boolean {
  const overwrites = channel.permission_overwrites ?? [];
  const named = new Set(overwrites.filter(({ type }) => type === 1).map(({ id }) => id));
  const known = new Map<string, boolean>();
  const compute = (member: Member) => {
    const base = guildPermissions(guild, member, roleOf);
    const permissions = channelPermissions(base, guild.id, { roles: member.roles, user: member.user }, overwrites, 0);
    return Boolean(permissions & Permission.viewChannel);
  };
  return (member) => {
    if (named.has(member.user.id) || member.user.id === guild.owner_id) return compute(member);
    const key = member.roles.join();
    let answer = known.get(key);
    if (answer === undefined) {
      answer = compute(member);
      known.set(key, answer);
    }
    return answer;
  };
}
