import { useEffect, useState } from "react";
import { composerStrings } from "strings/composer";
import { serverNow } from "../../core/clock";
import { formatDuration } from "../../core/i18n/times";
import { Permission } from "../../core/model/permissions";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";

/** Shows that slow mode is on, and counts down to the next message. */
export function SlowModeIndicator({ channel }: { channel: Id }) {
  const t = useStrings(composerStrings);
  const seconds = useValue(() => slowModeSeconds(channel), [channel]);
  const last = useValue(() => (slowModeSeconds(channel) ? lastSentAt(channel) : 0), [channel]);
  const [now, setNow] = useState(serverNow);
  const left = Math.ceil((last + seconds * 1000 - now) / 1000);
  const isWaiting = left > 0;
  useEffect(() => {
    setNow(serverNow());
    if (!isWaiting || !last) return;
    const timer = setInterval(() => setNow(serverNow()), 1000);
    return () => clearInterval(timer);
  }, [isWaiting, last]);
  if (!seconds) return null;
  return (
    <span className="slow">
      {isWaiting
        ? t.slowWait(formatDuration(left > 60 ? Math.ceil(left / 60) * 60 : left))
        : t.slow(formatDuration(seconds))}
    </span>
  );
}

const bypassesSlowMode = Permission.bypassSlowMode | Permission.manageMessages | Permission.manageChannels;

/** The slow mode interval that applies to the user, or 0. */
function slowModeSeconds(id: Id): number {
  const seconds = client.store.channels.get(id)?.rate_limit_per_user ?? 0;
  return seconds && !(client.store.permissions({ channel: id }) & bypassesSlowMode) ? seconds : 0;
}

/** The time of the user's last known message in a channel, in milliseconds since 1970. */
function lastSentAt(id: Id): number {
  const me = client.store.me.get()?.id;
  const stored = client.histories.get(id)?.messages.findLast(({ author }) => author.id === me);
  const waiting = client.outbox.pending(id).at(-1);
  return Math.max(
    stored ? Date.parse(stored.timestamp) : 0,
    waiting ? waiting.writtenAt + serverNow() - Date.now() : 0,
  );
}
