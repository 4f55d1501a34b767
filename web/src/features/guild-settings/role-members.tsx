import { useState } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { toolStrings } from "strings/tool";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { SearchField } from "../../ui/search-field";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { changeRole } from "../members/actions";
import { MemberList } from "./member-list";
import { useMemberSearch } from "./member-search";
import { SubjectPicker } from "./subject-picker";

/** A role's members. Adding or removing one takes effect at once. */
export function RoleMembers({ guild, role, isLocked }: { guild: Id; role: Id; isLocked: boolean }) {
  const t = useStrings(guildSettingsStrings);
  const { notGiven } = useStrings(toolStrings);
  const [query, setQuery] = useState("");
  const table = client.store.members(guild);
  const search = useMemberSearch(guild, { query, role_id: role, sort: "name" });
  const change = (user: Id, has: boolean) => {
    const member = table.peek(user) ?? search.members.find((one) => one.user.id === user);
    if (member) void tryOrToast(notGiven, () => changeRole(guild, member, role, has));
  };
  return (
    <>
      {!isLocked && (
        <SubjectPicker
          guild={guild}
          label={t.addMembers}
          isOffered={({ id }) => table.get(id)?.roles.includes(role) === false}
          onPick={({ id }) => change(id, true)}
        />
      )}
      <SearchField label={t.find} value={query} onChange={setQuery} />
      <MemberList
        guild={guild}
        search={search}
        after={({ user }) =>
          !isLocked && (
            <IconButton icon="close" label={t.removeAccess(user.username)} onClick={() => change(user.id, false)} />
          )
        }
      />
    </>
  );
}
