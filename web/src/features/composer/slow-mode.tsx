import { useEffect, useState } from "react";
import { composerWords } from "words/composer";
import { serverNow } from "../../core/clock";
import { duration } from "../../core/i18n/times";
import type { Id } from "../../core/model/types";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { lastWritten, slowness } from "./restrictions";

/** Says that a channel is slow, and counts down until one can write again. */
export function Slow({ channel }: { channel: Id }) {
  const words = useWords(composerWords);
  const seconds = useValue(() => slowness(channel), [channel]);
  const last = useValue(() => (slowness(channel) ? lastWritten(channel) : 0), [channel]);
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
        ? words.slowWait(duration(left > 60 ? Math.ceil(left / 60) * 60 : left))
        : words.slow(duration(seconds))}
    </span>
  );
}
