import { composerWords } from "words/composer";
import { serverNow } from "../../core/clock";
import { words } from "../../core/i18n/strings";
import { dateAndTime } from "../../core/i18n/times";
import { isTimedOut, Permission } from "../../core/model/permissions";
import { type Id, RelationshipType } from "../../core/model/types";
import { client } from "../../core/start";

/** Why one may not write in a channel; undefined when one may. To be read in a view. */
export function whyBarred(id: Id): string | undefined {
  const { store } = client;
  const say = words(composerWords);
  const channel = store.channels.get(id);
  const me = store.me.get();
  if (!channel || !me) return undefined;
  const { guild_id: guild, recipients = [] } = channel;
  if (!guild) {
    const isBlocked =
      recipients.length === 1 && store.relationships.get(recipients[0]?.id ?? "")?.type === RelationshipType.blocked;
    return isBlocked ? say.blocked : undefined;
  }
  const member = store.members(guild).get(me.id);
  const until = member?.communication_disabled_until;
  if (member && until && isTimedOut(member, serverNow())) return say.timedOut(dateAndTime(Date.parse(until)));
  return store.permissions({ channel: id }) & Permission.sendMessages
    ? undefined
    : channel.thread_metadata?.locked
      ? say.locked
      : say.mayNot;
}

const freeOfSlowMode = Permission.bypassSlowMode | Permission.manageMessages | Permission.manageChannels;

/** How long a person waits between two messages there (seconds); 0 when they need not. */
export function slowness(id: Id): number {
  const seconds = client.store.channels.get(id)?.rate_limit_per_user ?? 0;
  return seconds && !(client.store.permissions({ channel: id }) & freeOfSlowMode) ? seconds : 0;
}

/** When one wrote there last, as far as is known (milliseconds since 1970). */
export function lastWritten(id: Id): number {
  const me = client.store.me.get()?.id;
  const stored = client.histories.get(id)?.messages.findLast(({ author }) => author.id === me);
  const waiting = client.outbox.pending(id).at(-1);
  return Math.max(
    stored ? Date.parse(stored.timestamp) : 0,
    waiting ? waiting.writtenAt + serverNow() - Date.now() : 0,
  );
}
