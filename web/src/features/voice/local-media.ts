import { voiceWords } from "words/voice";
import { words } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { ChannelType } from "../../core/model/types";
import { Cell, Derived, together } from "../../core/reactive";
import { client } from "../../core/start";
import { toast } from "../../ui/toast";
import { Capture } from "./capture";
import { choices, choose, toggleDeaf, toggleMute } from "./preferences";
import { cameraOf, microphoneOf } from "./settings";
import { ownState, seat } from "./state";
import { follow } from "./watch";

// The person's own microphone, camera and screen.

export const microphone = new Capture();
export const camera = new Capture();
export const wantsCamera = new Cell(false);
export const screen = new Cell<MediaStream | undefined>(undefined);
/** The key or the button of push to talk is down. */
export const isPushed = new Cell(false);

let known = { channel: "", isAudience: false, speaks: false, streams: false };

/** The person's rights at their seat. They outlast a moment without a voice state, so that reconnecting keeps the devices. */
export const rights = new Derived(
  () => {
    const channel = seat.get()?.channel ?? "";
    const state = ownState();
    const type = client.store.channels.get(channel)?.type;
    const bits = client.store.permissions({ channel });
    if (channel === known.channel && !(state && bits)) return known;
    const isStage = type === ChannelType.stage;
    const isAudience = isStage && state?.suppress !== false;
    const speaks = isStage ? !isAudience : Boolean(bits & Permission.speak) && !state?.suppress;
    known = { channel, isAudience, speaks, streams: !isAudience && Boolean(bits & Permission.stream) };
    return known;
  },
  (a, b) => JSON.stringify(a) === JSON.stringify(b),
);

/** The flags of the voice state that the person wants. */
export function flags() {
  const { isMuted, isDeaf } = choices.get();
  return {
    self_mute: isMuted || isDeaf || Boolean(microphone.trouble.get()),
    self_deaf: isDeaf,
    self_video: Boolean(camera.track.get()),
    self_stream: Boolean(screen.get()),
  };
}

export async function shareScreen(): Promise<void> {
  const { channel } = rights.get();
  const options = {
    video: { height: { max: 1080 }, frameRate: { max: 30 } },
    audio: { echoCancellation: false, noiseSuppression: false, autoGainControl: false },
    // Both would send the call's own sound back into it.
    selfBrowserSurface: "exclude",
    systemAudio: "exclude",
  };
  try {
    const stream = await navigator.mediaDevices.getDisplayMedia(options);
    stream.getVideoTracks()[0]?.addEventListener("ended", stopScreen);
    together(() => {
      stopScreen();
      screen.set(stream);
      if (rights.get().channel !== channel) stopScreen();
    });
  } catch (error) {
    // Closing the browser's picker is no failure.
    if ((error as Error).name !== "NotAllowedError") toast(words(voiceWords).notShared);
  }
}

export function stopScreen(): void {
  for (const track of screen.get()?.getTracks() ?? []) track.stop();
  screen.set(undefined);
}

export function stopVideo(): void {
  together(() => {
    wantsCamera.set(false);
    camera.want(undefined);
    stopScreen();
  });
}

/** Whether the person has asked for the floor of their stage. */
export const wantsFloor = new Cell(false);

follow(
  () => ({ now: rights.get(), chosen: choices.get() }),
  ({ now, chosen }, { now: former }) => {
    const isMoved = now.channel !== former.channel;
    // Pictures were meant for the people of one room.
    if (isMoved || !now.streams) stopVideo();
    microphone.want(now.speaks ? microphoneOf(chosen) : undefined);
    const isRaised = !isMoved && former.isAudience && !now.isAudience;
    // No moderator opens a microphone whose owner has not asked for it.
    if (isRaised && !wantsFloor.get()) {
      choose({ isMuted: true });
      const { invited, unmute } = words(voiceWords);
      toast(invited, { label: unmute, run: () => choose({ isMuted: false, isDeaf: false }) });
    }
    if (isRaised || isMoved) wantsFloor.set(false);
  },
);
follow(
  () => (wantsCamera.get() ? cameraOf(choices.get()) : undefined),
  (wanted) => camera.want(wanted),
);
follow(
  () => camera.trouble.get(),
  (trouble) => {
    if (!trouble) return;
    toast(words(voiceWords).cameraTrouble[trouble]);
    wantsCamera.set(false);
  },
);
follow(
  () => ({
    track: microphone.track.get(),
    isOpen: !flags().self_mute && !ownState()?.mute && (!choices.get().pushToTalk || isPushed.get()),
  }),
  ({ track, isOpen }) => {
    if (track) track.enabled = isOpen;
  },
);

function hearKey(event: KeyboardEvent): void {
  const isDown = event.type === "keydown";
  if (event.code === choices.get().talkKey) {
    isPushed.set(isDown);
    // A letter that is held to talk must not go to the message field.
    const isWriting = event.target instanceof Element && event.target.matches("input, textarea");
    if (seat.get() && choices.get().pushToTalk && !isWriting && /^\S$/.test(event.key)) event.preventDefault();
  }
  if (!seat.get() || !isDown || event.repeat || !(event.ctrlKey || event.metaKey) || !event.shiftKey) return;
  const toggle = { m: toggleMute, d: toggleDeaf }[event.key.toLowerCase()];
  if (toggle) event.preventDefault();
  toggle?.();
}

addEventListener("keydown", hearKey, true);
addEventListener("keyup", hearKey, true);
// A key that is let go in another window is never reported.
addEventListener("blur", () => isPushed.set(false));
