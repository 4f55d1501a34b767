import { voiceStrings } from "strings/voice";
import type { Id } from "../../core/model/types";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { interruptions } from "./interruptions";

/** Says on a stream's tile why its picture stands still. */
export function StreamStatus({ user }: { user: Id }) {
  const t = useStrings(voiceStrings);
  const reason = useValue(() => interruptions.get().find(({ user_id }) => user_id === user)?.reason, [user]);
  return (
    <output className="voice-stream-status">
      {reason && (reason === "bandwidth" ? t.streamTooSlow : t.streamWaiting)}
    </output>
  );
}
