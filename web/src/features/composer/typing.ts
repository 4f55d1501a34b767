import { useMemo } from "react";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";

/** A typing indicator lasts ten seconds. */
const typingIntervalMs = 8_000;

/** Returns a throttled function that sends the typing indicator. `stop` resets the throttle. */
export function useSendTyping(channel: Id): (() => void) & { stop(): void } {
  return useMemo(() => {
    let last = 0;
    const send = () => {
      if (Date.now() - last < typingIntervalMs || client.connection.get().state !== "open") return;
      // The sender of a request must not learn that it was opened.
      if (client.store.channels.peek(channel)?.is_message_request) return;
      last = Date.now();
      client.api.post(`/channels/${channel}/typing`).catch(() => {});
    };
    const stop = () => {
      last = 0;
    };
    return Object.assign(send, { stop });
  }, [channel]);
}
