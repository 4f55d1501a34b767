import type { CSSProperties } from "react";
import { profileStrings } from "strings/profile";
import { toolStrings } from "strings/tool";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { useStrings } from "../../ui/strings";
import { hexColor } from "../../ui/tint";
import { useValue } from "../../ui/value";
import { allowedActions } from "../members/actions";
import { openRoles } from "../members/moderation";

/** The roles that somebody has in a community, the highest first. */
export function MemberRoles({ user, guild }: { user: Id; guild: Id }) {
  const t = useStrings(profileStrings);
  const roles = useValue(() => {
    const table = client.store.roles(guild);
    const own = client.store.members(guild).get(user)?.roles ?? [];
    return own.flatMap((id) => table.get(id) ?? []).sort((a, b) => b.position - a.position);
  }, [user, guild]);
  const { addRole } = useStrings(toolStrings);
  const mayAdd = useValue(
    () => allowedActions(guild, user).roles && [...client.store.roles(guild).values()].length > 1,
    [guild, user],
  );
  if (roles.length === 0 && !mayAdd) return null;
  return (
    <ul className="roles" aria-label={t.roles}>
      {roles.map((role) => (
        <li key={role.id} style={{ "--c": hexColor(role.color) } as CSSProperties} dir="auto">
          {role.name}
        </li>
      ))}
      {mayAdd && (
        <li className="roles-add">
          <button type="button" onClick={() => openRoles(guild, user)}>
            {addRole}
          </button>
        </li>
      )}
    </ul>
  );
}
