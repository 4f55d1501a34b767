import { useMemo } from "react";
import type { Id, Member } from "../../core/model/types";
import { declareQuery } from "../../core/query/query";
import { useDebounced } from "../../ui/debounced";
import { usePagedSearch } from "./paged-search";

export const memberSorts = ["newest", "oldest", "account", "name", "invite"] as const;

/** An empty text lets all pass. */
export type MemberCriteria = {
  sort: (typeof memberSorts)[number];
  query: string;
  role_id?: Id;
  joined_after?: string;
  created_after?: string;
  invite?: string;
  include_left?: boolean;
};

export type FoundMember = Member & { invite: string | null; hasLeft: boolean };
export type MemberSearch = ReturnType<typeof useMemberSearch>;

const membersQuery = declareQuery("/guilds/{}/members-search", {
  events: ["GUILD_MEMBER_ADD", "GUILD_MEMBER_UPDATE", "GUILD_MEMBER_REMOVE", "GUILD_MEMBERS_REFRESH", "GUILD_BAN_ADD"],
  isThrottled: true,
  staleAfter: 0,
});

export function useMemberSearch(guild: Id, criteria: MemberCriteria) {
  const typed = criteria.query.trim().replace(/^@/, "");
  const filter = { ...criteria, query: useDebounced(typed) };
  const { data, isStale, ...search } = usePagedSearch((range) => membersQuery(guild, { ...filter, ...range }));
  const members = useMemo<FoundMember[]>(
    () =>
      data?.members.map(({ member, source_invite_code: invite, left_at }) => ({
        ...member,
        invite,
        hasLeft: Boolean(left_at),
      })) ?? [],
    [data],
  );
  return { ...search, members, total: data?.total_result_count, isStale: isStale || typed !== filter.query };
}
