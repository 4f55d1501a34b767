import { channelListWords } from "words/channelList";
import { foreseen } from "../../core/actions";
import { words } from "../../core/i18n/strings";
import type { Channel, Id } from "../../core/model/types";
import { client } from "../../core/start";
import { attempt } from "../../ui/toast";
import type { Move } from "./order";

export { moved, stepped } from "./order";

/** Gives channels their new places, for everybody. */
export function arrangeChannels(guild: Id, moves: readonly Move[]): void {
  if (moves.length === 0) return;
  const former = moves.flatMap(({ id }) => client.store.channels.peek(id) ?? []);
  const next = former.map((channel) => ({ ...channel, ...moves.find(({ id }) => id === channel.id) }));
  const told = (channels: readonly Channel[]) => channels.map((channel) => ["CHANNEL_UPDATE", channel] as const);
  attempt(words(channelListWords).notMoved, () =>
    foreseen(told(next), told(former), () => client.api.patch(`/guilds/${guild}/channels`, moves)),
  );
}
