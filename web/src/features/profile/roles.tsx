import type { CSSProperties } from "react";
import { profileWords } from "words/profile";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";

/** The roles that somebody has in a community, the highest first. */
export function RolesOf({ user, guild }: { user: Id; guild: Id }) {
  const words = useWords(profileWords);
  const roles = useValue(() => {
    const table = client.store.roles(guild);
    const own = client.store.members(guild).get(user)?.roles ?? [];
    return own.flatMap((id) => table.get(id) ?? []).sort((a, b) => b.position - a.position);
  }, [user, guild]);
  if (roles.length === 0) return null;
  return (
    <ul className="roles" aria-label={words.roles}>
      {roles.map((role) => (
        <li key={role.id} style={{ "--c": `#${role.color.toString(16).padStart(6, "0")}` } as CSSProperties} dir="auto">
          {role.name}
        </li>
      ))}
    </ul>
  );
}
