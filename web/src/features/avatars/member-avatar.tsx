import type { ComponentProps } from "react";
import type { Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { Face } from "../../ui/avatar";
import { useValue } from "../../ui/value";

type MemberFaceProps = Omit<ComponentProps<typeof Face>, "user"> & { user: User; guild: Id | undefined };

/** A person's face with the avatar that they have in a guild, or their usual one. */
export function MemberFace({ user, guild, ...look }: MemberFaceProps) {
  const shown = useValue(() => client.store.faceOf(user, guild), [user, guild]);
  return <Face user={shown} {...look} />;
}
