import { foreseen } from "./actions";
import { type Channel, ChannelType, type Id, type Relationship, RelationshipType, type User } from "./model/types";
import { client } from "./start";

/** The conversation with somebody; the server makes it when there is none. */
export async function directWith(user: Id): Promise<Id> {
  const known = client.store
    .directChannels()
    .find(({ type, recipients }) => type === ChannelType.direct && recipients?.[0]?.id === user);
  if (known) return known.id;
  const channel = await client.api.post<Channel>("/users/@me/channels", { recipient_id: user });
  client.foresee("CHANNEL_CREATE", channel);
  return channel.id;
}

/** Asks somebody to be a friend, or says yes to their request. */
export function befriend(user: User): Promise<void> {
  const asked = client.store.relationships.peek(user.id)?.type === RelationshipType.incoming;
  return relate(user, asked ? RelationshipType.friend : RelationshipType.outgoing, () =>
    client.api.put(`/users/@me/relationships/${user.id}`, {}),
  );
}

/** Nothing of them reaches the person any more, and nothing of the person them. */
export function block(user: User): Promise<void> {
  return relate(user, RelationshipType.blocked, () =>
    client.api.put(`/users/@me/relationships/${user.id}`, { type: RelationshipType.blocked }),
  );
}

/** Ends what there is between the two: a friendship, a request of either one, a block. */
export async function unrelate(user: User): Promise<void> {
  const former = client.store.relationships.peek(user.id);
  if (!former) return;
  await foreseen([["RELATIONSHIP_REMOVE", former]], [["RELATIONSHIP_ADD", former]], () =>
    client.api.delete(`/users/@me/relationships/${user.id}`),
  );
}

function relate(user: User, type: number, ask: () => Promise<unknown>): Promise<void> {
  const former = client.store.relationships.peek(user.id);
  const next: Relationship = { id: user.id, type, nickname: former?.nickname ?? null, user };
  const undo = former ? (["RELATIONSHIP_ADD", former] as const) : (["RELATIONSHIP_REMOVE", next] as const);
  return foreseen([["RELATIONSHIP_ADD", next]], [undo], ask);
}
