import { useEffect } from "react";
import type { Id } from "../../core/model/types";
import { client } from "../../core/start";

/** Gets a channel's events while the view is on screen. CHANNEL_WATCHED tells when they begin. */
export function useWatch(channel: Id, isOpen = false): void {
  useEffect(() => client.watch.add(channel, isOpen), [channel, isOpen]);
}
