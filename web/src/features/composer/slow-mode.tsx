import { useEffect, useState } from "react";
import { composerStrings } from "strings/composer";
import { serverNow } from "../../core/clock";
import { formatDuration } from "../../core/i18n/times";
import type { Id } from "../../core/model/types";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { lastSentAt, slowModeSeconds } from "./restrictions";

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
