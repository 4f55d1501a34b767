import { change } from "./actions";
import type { Id } from "./model/types";
import { client } from "./start";

/** Moves a channel's read mark back to `mark`. `mentions` shows until the server has counted them. */
export function markUnread(channel: Id, mark: Id, mentions = 0): Promise<unknown> {
  const state = { last_message_id: mark, mention_count: mentions };
  const patch = client.store.readStates.patch(channel, state, { last_message_id: null, mention_count: 0 });
  return change([patch], async () => {
    await client.histories.cancelAck(channel);
    return client.api.post(`/channels/${channel}/messages/${mark}/ack`, { manual: true });
  });
}
