import { client } from "../../core/start";
import { screen } from "./local-media";
import { voiceSettings } from "./preferences";
import { ownState, voiceSession } from "./state";
import { previewIntervalMs } from "./stream";
import { watch } from "./watch";

/** The server's limit. */
const maxCharacters = 65_536;
/** The first frames may still show the browser's picker. */
const firstDelayMs = 1000;
const retryMs = 3000;

/** Keeps a still picture of the person's stream on the server, which forgets it when they reconnect. */
export function uploadPreviews(): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let sending: Promise<unknown> = Promise.resolve();
  const schedule = (delayMs: number): void => {
    clearTimeout(timer);
    if (subject()) timer = setTimeout(upload, delayMs);
  };
  const upload = async () => {
    schedule(previewIntervalMs);
    const [current, channel, track] = [subject(), voiceSession.get()?.channel, screen.get()?.getVideoTracks()[0]];
    const image = track && !voiceSettings.get().hideStreamPreview ? await stillOf(track).catch(() => null) : null;
    // One at a time, so that a slow picture cannot undo its own removal.
    sending = sending
      .then(() =>
        subject() === current ? client.api.put(`/channels/${channel}/stream-preview`, { image }) : undefined,
      )
      .catch(() => subject() === current && schedule(retryMs));
  };
  watch(subject, () => schedule(firstDelayMs));
}

/** Changes whenever the server's picture is outdated, and is empty without a stream. */
function subject(): string {
  const track = screen.get()?.getVideoTracks()[0];
  const isLive = track && ownState()?.self_stream && voiceSession.get()?.status === "connected";
  return isLive ? `${track.id} ${voiceSettings.get().hideStreamPreview}` : "";
}

async function stillOf(track: MediaStreamTrack): Promise<string | null> {
  const video = Object.assign(document.createElement("video"), { muted: true, srcObject: new MediaStream([track]) });
  try {
    await video.play();
    for (const side of [480, 240]) {
      const scale = side / Math.max(video.videoWidth, video.videoHeight);
      const [width, height] = [Math.ceil(video.videoWidth * scale), Math.ceil(video.videoHeight * scale)];
      const canvas = Object.assign(document.createElement("canvas"), { width, height });
      canvas.getContext("2d")?.drawImage(video, 0, 0, width, height);
      const image = canvas.toDataURL("image/jpeg", 0.6);
      if (image.length <= maxCharacters) return image;
    }
    return null;
  } finally {
    (video as HTMLVideoElement).srcObject = null;
  }
}
