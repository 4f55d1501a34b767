import { table } from "../../core/language/words";

export const channelListWords = table({
  channels: "Channels",
  unread: "unread",
  mentions: (count: number) => (count === 1 ? "one message for you" : `${count} messages for you`),
  draft: "something is not sent yet",
  locked: "only for some",
  voice: "voice",
  muted: "muted",
  notMoved: "It stayed where it was",
  newIn: (category: string) => `New channel in ${category}`,
  none: "There is no channel that you can see.",
  noneHint: "Ask whoever invited you, or make one.",
  makeFirst: "Make a channel",
});
