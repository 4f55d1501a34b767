import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { voiceStrings } from "strings/voice";
import { Permission } from "../../core/model/permissions";
import type { VoiceState } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { positionElement } from "../../ui/placement";
import { navigate } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { join } from "./call";
import { myId } from "./state";
import { previewIntervalMs } from "./stream";
import { startWatching } from "./watching";

/** Whether this is somebody else who streams in a channel that the person may join. */
export function useMayWatch({ user_id, channel_id, self_stream }: VoiceState): boolean {
  return useValue(() => {
    const { store } = client;
    const channel = self_stream && user_id !== myId() && store.channels.get(channel_id ?? "");
    if (!channel || store.isAgeGated(channel)) return false;
    return Boolean(store.permissions({ channel: channel.id }) & Permission.connect);
  }, [user_id, channel_id, self_stream]);
}

/** A stream's latest still picture. It is kept out of the query cache, so that it goes with the stream. */
export function StreamPreview({ state: { channel_id, user_id } }: { state: VoiceState }) {
  const [image, setImage] = useState<string | null>();
  useEffect(() => {
    const path = `/channels/${channel_id}/stream-previews/${user_id}` as const;
    const abort = new AbortController();
    let timer: ReturnType<typeof setTimeout>;
    const load = async (retryMs: number): Promise<void> => {
      if (document.hidden) {
        document.addEventListener("visibilitychange", () => load(retryMs), { once: true, signal: abort.signal });
        return;
      }
      const found = await client.api.get(path, {}, abort.signal).catch(() => undefined);
      if (abort.signal.aborted) return;
      setImage(found?.image);
      // A new stream gets its first picture in a moment.
      timer = setTimeout(load, found?.image ? previewIntervalMs : retryMs, Math.min(2 * retryMs, previewIntervalMs));
    };
    void load(2000);
    return () => {
      abort.abort();
      clearTimeout(timer);
    };
  }, [channel_id, user_id]);
  return image ? <img className="voice-still" src={image} alt="" draggable={false} /> : null;
}

/** A preview that joins the channel and opens the stream. */
export function WatchButton({ state, onClose }: { state: VoiceState; onClose(): void }) {
  const t = useStrings(voiceStrings);
  const open = () => {
    const channel = client.store.channels.peek(state.channel_id ?? "");
    onClose();
    if (!channel) return;
    join(channel);
    startWatching(state.user_id);
    navigate(channelPath(channel));
  };
  return useMayWatch(state) ? (
    <button type="button" className="voice-watch" onClick={open}>
      <StreamPreview state={state} />
      <span className="button main">{t.watch}</span>
    </button>
  ) : null;
}

/** The preview beside the row that contains it. Unlike a `Popover`, it leaves the focus alone. */
export function PreviewCard({ state, onClose }: { state: VoiceState; onClose(): void }) {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const card = element.current;
    if (!card?.parentElement) return;
    card.showPopover();
    positionElement(card, card.parentElement.getBoundingClientRect(), "beside");
  }, []);
  return (
    <div ref={element} className="float voice-card" popover="auto">
      <WatchButton state={state} onClose={onClose} />
    </div>
  );
}
