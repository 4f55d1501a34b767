import { foldText, matcher } from "../../core/i18n/fold";
import { timeOf } from "../../core/model/ids";
import type { Id, Member } from "../../core/model/types";

export const memberSorts = ["newest", "oldest", "account", "name"] as const;

export interface MemberCriteria {
  readonly sort: (typeof memberSorts)[number];
  readonly query: string;
  readonly role?: Id;
  /** Times in milliseconds; 0 lets all pass. */
  readonly joinedAfter?: number;
  readonly createdAfter?: number;
}

const sortKeys: Record<MemberCriteria["sort"], (member: Member) => number | string> = {
  newest: (member) => -Date.parse(member.joined_at),
  oldest: (member) => Date.parse(member.joined_at),
  account: ({ user }) => -timeOf(user.id),
  name: ({ nick, user }) => foldText(nick || user.global_name || user.username),
};

export function findMembers(members: Iterable<Member>, criteria: MemberCriteria): Member[] {
  const { sort, query, role, joinedAfter, createdAfter } = criteria;
  const matches = matcher(query);
  return [...members]
    .filter(
      ({ user, nick, roles, joined_at }) =>
        (!role || roles.includes(role)) &&
        (!joinedAfter || Date.parse(joined_at) >= joinedAfter) &&
        (!createdAfter || timeOf(user.id) >= createdAfter) &&
        (user.id === query || matches(nick, user.global_name, user.username)),
    )
    .map((member) => ({ member, key: sortKeys[sort](member) }))
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0))
    .map(({ member }) => member);
}
