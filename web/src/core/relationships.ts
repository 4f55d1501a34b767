import { optimistic } from "./actions";
import { ChannelType, type Id, type Relationship, RelationshipType, type User } from "./model/types";
import { client } from "./start";

/** Returns the direct channel with a user, creating it if needed. */
export async function openDirectChannel(user: Id): Promise<Id> {
  const known = client.store
    .directChannels()
    .find(({ type, recipients }) => type === ChannelType.direct && recipients?.[0]?.id === user);
  if (known) return known.id;
  const channel = await client.api.post("/users/@me/channels", { recipient_id: user });
  client.applyOptimistic("CHANNEL_CREATE", channel);
  return channel.id;
}

/** Sends a friend request, or accepts theirs. */
export function addFriend(user: User): Promise<void> {
  const isIncoming = client.store.relationships.peek(user.id)?.type === RelationshipType.incoming;
  return setRelationship(user, isIncoming ? RelationshipType.friend : RelationshipType.outgoing, () =>
    client.api.put(`/users/@me/relationships/${user.id}`, {}),
  );
}

/** A block stops messages and requests in both directions. */
export function blockUser(user: User): Promise<void> {
  return setRelationship(user, RelationshipType.blocked, () =>
    client.api.put(`/users/@me/relationships/${user.id}`, { type: RelationshipType.blocked }),
  );
}

/** Removes a friendship, a request in either direction, or a block. */
export async function removeRelationship(user: User): Promise<void> {
  const previous = client.store.relationships.peek(user.id);
  if (!previous) return;
  await optimistic([["RELATIONSHIP_REMOVE", previous]], [["RELATIONSHIP_ADD", previous]], () =>
    client.api.delete(`/users/@me/relationships/${user.id}`),
  );
}

function setRelationship(user: User, type: number, request: () => Promise<unknown>): Promise<void> {
  const previous = client.store.relationships.peek(user.id);
  const next: Relationship = { id: user.id, type, nickname: previous?.nickname ?? null, user };
  const undo = previous ? (["RELATIONSHIP_ADD", previous] as const) : (["RELATIONSHIP_REMOVE", next] as const);
  return optimistic([["RELATIONSHIP_ADD", next]], [undo], request);
}
