import { authorMarkStrings } from "strings/authorMark";
import { now } from "../../core/i18n/times";
import { isTimedOut, Permission } from "../../core/model/permissions";
import type { Role } from "../../core/model/types";
import { client } from "../../core/start";
import { byRank } from "../../core/store/memory-store";
import { OptionalImage } from "../../ui/avatar";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import type { Slots } from "../slots/slots";

/** A member's highest role that has an icon. */
export function roleWithIcon({ user, guild }: Slots["author"]): Role | undefined {
  return client.store
    .members(guild)
    .get(user)
    ?.roles.flatMap((id) => client.store.roles(guild).get(id) ?? [])
    .filter((role) => role.icon || role.unicode_emoji)
    .sort(byRank)[0];
}

export function RoleMark({ user, guild }: Slots["author"]) {
  const role = useValue(() => roleWithIcon({ user, guild }), [user, guild]);
  if (!role) return null;
  return (
    <span className="member-mark" role="img" aria-label={role.name} title={role.name}>
      {role.icon ? <OptionalImage url={`/role-icons/${role.id}/${role.icon}.webp?size=64`} /> : role.unicode_emoji}
    </span>
  );
}

/** Only moderators see who is in timeout. */
export function showsTimeout({ user, guild }: Slots["author"]): boolean {
  const member = client.store.members(guild).get(user);
  if (!member?.communication_disabled_until) return false;
  return isTimedOut(member, now.get()) && Boolean(client.store.permissions({ guild }) & Permission.timeOutMembers);
}

export function TimeoutMark() {
  const { timedOut } = useStrings(authorMarkStrings);
  return (
    <span className="member-mark" role="img" aria-label={timedOut} title={timedOut}>
      <Icon name="clock" />
    </span>
  );
}
