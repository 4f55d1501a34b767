import type { ComponentProps } from "react";
import type { Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { Avatar } from "../../ui/avatar";
import { useValue } from "../../ui/value";

type MemberAvatarProps = Omit<ComponentProps<typeof Avatar>, "user"> & { user: User; guild: Id | undefined };

/** A user's avatar in a guild, or else their global one. */
export function MemberAvatar({ user, guild, ...look }: MemberAvatarProps) {
  const shown = useValue(() => client.store.displayUser(user, guild), [user, guild]);
  return <Avatar user={shown} {...look} />;
}
