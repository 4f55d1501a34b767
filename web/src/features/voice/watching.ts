import type { Id, VoiceState } from "../../core/model/types";
import { Cell, Computed, shallowEqual } from "../../core/reactive";
import { voiceSession, voiceStatesIn } from "./state";
import { reportedHeight, type TrackKey } from "./tracks";
import { watch } from "./watch";

/** The people whose streams the person has opened, the latest last. Somebody whose state is missing stays, as they may be reconnecting. */
export const opened = new Cell<readonly Id[]>([]);
/** Those of them who are streaming now. No other stream is received. */
export const watched = new Computed(() => opened.get().filter((user) => stateOf(user)?.self_stream), shallowEqual);
/** The stream in the browser's own picture-in-picture window, which stays in sight while the page is hidden. */
export const poppedOut = new Cell<{ key: TrackKey; height: number } | undefined>(undefined);
let popOutVideo: HTMLVideoElement | undefined;

export function startWatching(user: Id): void {
  opened.update((all) => [...all.filter((one) => one !== user), user]);
}

export function stopWatching(user: Id): void {
  opened.update((all) => all.filter((one) => one !== user));
}

/** The element is no part of the page, so the window outlasts a change of channels. */
export async function popOut(key: TrackKey, track: MediaStreamTrack): Promise<void> {
  const video = document.createElement("video");
  video.muted = true;
  video.srcObject = new MediaStream([track]);
  await video.play();
  const frame = await video.requestPictureInPicture();
  const report = () => {
    const [height, known] = [reportedHeight(frame.height), poppedOut.get()];
    if (known?.key !== key || known.height !== height) poppedOut.set({ key, height });
  };
  popOutVideo = video;
  report();
  frame.onresize = report;
  video.onleavepictureinpicture = () => {
    frame.onresize = null;
    video.srcObject = null;
    if (popOutVideo === video) poppedOut.set(undefined);
  };
}

/** Lets the window go on after a reconnection, which brings new tracks. */
export function followTracks(tracks: ReadonlyMap<TrackKey, MediaStreamTrack>): void {
  const key = poppedOut.get()?.key;
  const track = key && tracks.get(key);
  if (!popOutVideo || !track || (popOutVideo.srcObject as MediaStream | null)?.getTracks().includes(track)) return;
  popOutVideo.srcObject = new MediaStream([track]);
  popOutVideo.play().catch(() => {});
}

function stateOf(user: Id): VoiceState | undefined {
  return voiceStatesIn(voiceSession.get()?.channel ?? "").find(({ user_id }) => user_id === user);
}

// Somebody's next stream is not opened by itself.
watch(
  () => opened.get().filter((user) => stateOf(user) && !stateOf(user)?.self_stream),
  (ended) => ended.length > 0 && opened.update((all) => all.filter((user) => !ended.includes(user))),
);
watch(
  () => voiceSession.get()?.channel,
  (_, previous) => previous && opened.set([]),
);
watch(
  () =>
    Boolean(poppedOut.get()) &&
    voiceSession.get()?.status !== "reconnecting" &&
    !watched.get().some((user) => poppedOut.get()?.key === `${user} screen`),
  (isOver) => isOver && document.exitPictureInPicture().catch(() => {}),
);
