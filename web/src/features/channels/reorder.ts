import { channelListStrings } from "strings/channelList";
import { optimistic } from "../../core/actions";
import { getStrings } from "../../core/i18n/strings";
import type { Channel, Id } from "../../core/model/types";
import { client } from "../../core/start";
import { tryOrToast } from "../../ui/toast";
import type { Move } from "./order";

export { movesForDrop, movesForStep } from "./order";

export function reorderChannels(guild: Id, moves: readonly Move[]): void {
  if (moves.length === 0) return;
  const previous = moves.flatMap(({ id }) => client.store.channels.peek(id) ?? []);
  const next = previous.map((channel) => ({ ...channel, ...moves.find(({ id }) => id === channel.id) }));
  const events = (channels: readonly Channel[]) => channels.map((channel) => ["CHANNEL_UPDATE", channel] as const);
  tryOrToast(getStrings(channelListStrings).notMoved, () =>
    optimistic(events(next), events(previous), () => client.api.patch(`/guilds/${guild}/channels`, moves)),
  );
}
