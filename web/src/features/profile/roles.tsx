import type { CSSProperties } from "react";
import { profileStrings } from "strings/profile";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { useStrings } from "../../ui/strings";
import { hexColor } from "../../ui/tint";
import { useValue } from "../../ui/value";

/** The roles that somebody has in a community, the highest first. */
export function MemberRoles({ user, guild }: { user: Id; guild: Id }) {
  const t = useStrings(profileStrings);
  const roles = useValue(() => {
    const table = client.store.roles(guild);
    const own = client.store.members(guild).get(user)?.roles ?? [];
    return own.flatMap((id) => table.get(id) ?? []).sort((a, b) => b.position - a.position);
  }, [user, guild]);
  if (roles.length === 0) return null;
  return (
    <ul className="roles" aria-label={t.roles}>
      {roles.map((role) => (
        <li key={role.id} style={{ "--c": hexColor(role.color) } as CSSProperties} dir="auto">
          {role.name}
        </li>
      ))}
    </ul>
  );
}
