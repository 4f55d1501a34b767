import { useMemo } from "react";
import type { Id, Member } from "../../core/model/types";
import { client } from "../../core/start";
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
};

export type FoundMember = Member & { invite: string | null };
export type MemberSearch = ReturnType<typeof useMemberSearch>;

export function useMemberSearch(guild: Id, criteria: MemberCriteria) {
  const typed = criteria.query.trim().replace(/^@/, "");
  const filter = { ...criteria, query: useDebounced(typed) };
  const { data, isStale, ...search } = usePagedSearch("members", guild, filter, (range, signal) =>
    client.api.get(`/guilds/${guild}/members-search`, { ...filter, ...range }, signal),
  );
  const members = useMemo<FoundMember[]>(
    () => data?.members.map(({ member, source_invite_code: invite }) => ({ ...(member as Member), invite })) ?? [],
    [data],
  );
  return { ...search, members, total: data?.total_result_count, isStale: isStale || typed !== filter.query };
}
