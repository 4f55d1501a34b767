import { groupStrings } from "strings/group";
import { optimistic } from "../../core/actions";
import { getStrings } from "../../core/i18n/strings";
import type { Channel, Id, User } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { navigate } from "../../ui/router";
import { tryOrToast } from "../../ui/toast";

export const maxRecipients = 10;

/** Adds a friend to a group, or removes somebody, and shows it at once. Answers whether it worked. */
export function setRecipient(channel_id: Id, user: User, isIn: boolean): Promise<boolean> {
  const path = `/channels/${channel_id}/recipients/${user.id}` as const;
  const added = ["CHANNEL_RECIPIENT_ADD", { channel_id, user }] as const;
  const removed = ["CHANNEL_RECIPIENT_REMOVE", { channel_id, user }] as const;
  return tryOrToast(getStrings(groupStrings).notChanged, () =>
    isIn
      ? optimistic([added], [removed], () => client.api.put(path))
      : optimistic([removed], [added], () => client.api.delete(path)),
  );
}

/** Changes a group. A name and an owner show at once; a picture has no address until the server has it. */
export function changeGroup(
  group: Channel,
  change: { name?: string | null; icon?: string | null; owner?: Id },
): Promise<boolean> {
  const { name = group.name, owner: owner_id = group.owner_id } = change;
  return tryOrToast(getStrings(groupStrings).notChanged, () =>
    optimistic([["CHANNEL_UPDATE", { ...group, name, owner_id }]], [["CHANNEL_UPDATE", group]], () =>
      client.api.patch(`/channels/${group.id}`, change),
    ),
  );
}

/** Starts a group with these friends, and goes there. */
export function startGroup(friends: readonly User[]): Promise<boolean> {
  return tryOrToast(getStrings(groupStrings).notMade, async () => {
    const group = await client.api.post("/users/@me/channels", { recipients: friends.map(({ id }) => id) });
    if (!client.store.channels.peek(group.id)) client.applyOptimistic("CHANNEL_CREATE", group);
    navigate(channelPath(group));
  });
}
