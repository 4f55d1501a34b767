import { voiceStrings } from "strings/voice";
import { getStrings } from "../../core/i18n/strings";
import { Permission } from "../../core/model/permissions";
import { ChannelType } from "../../core/model/types";
import { batch, Cell, Computed } from "../../core/reactive";
import { client } from "../../core/start";
import { toast } from "../../ui/toast";
import { Capture } from "./capture";
import { updateVoiceSettings, voiceSettings } from "./preferences";
import { cameraConstraints, microphoneConstraints } from "./settings";
import { ownState, voiceSession } from "./state";
import { contentHint, displayOptions, isPickerClosed, screenConstraints, wouldEcho } from "./stream";
import { watch } from "./watch";

// The person's own microphone, camera and screen.

export const microphone = new Capture({
  onSwitched: ({ label }) => toast(getStrings(voiceStrings).microphoneSwitched(label)),
  onMuteLost: () => updateVoiceSettings({ isMuted: true }),
});
/** The microphone as the others hear it. */
export const voice = new Cell<MediaStreamTrack | undefined>(undefined);
export const camera = new Capture();
export const wantsCamera = new Cell(false);
export const screen = new Cell<MediaStream | undefined>(undefined);

let known = {
  channel: "",
  isAudience: false,
  speaks: false,
  streams: false,
  needsPushToTalk: false,
  hasPriority: false,
};

/** The user's permissions in the call. They outlast a moment without a voice state, so that reconnecting keeps the devices. */
export const voicePermissions = new Computed(
  () => {
    const channel = voiceSession.get()?.channel ?? "";
    const state = ownState();
    const type = client.store.channels.get(channel)?.type;
    const bits = client.store.permissions({ channel });
    if (channel === known.channel && !(state && bits)) return known;
    const isStage = type === ChannelType.stage;
    const isAudience = isStage && state?.suppress !== false;
    const speaks = isStage ? !isAudience : Boolean(bits & Permission.speak) && !state?.suppress;
    known = {
      channel,
      isAudience,
      speaks,
      streams: !isAudience && Boolean(bits & Permission.stream),
      needsPushToTalk: type === ChannelType.voice && !(bits & Permission.useVoiceActivity),
      hasPriority: Boolean(bits & Permission.prioritySpeaker),
    };
    return known;
  },
  (a, b) => JSON.stringify(a) === JSON.stringify(b),
);

/** The flags of the voice state that the person wants. */
export function voiceFlags() {
  const { isMuted, isDeaf } = voiceSettings.get();
  return {
    self_mute: isMuted || isDeaf || Boolean(microphone.error.get() ?? microphone.pause.get()),
    self_deaf: isDeaf,
    self_video: Boolean(camera.track.get()),
    self_stream: Boolean(screen.get()),
  };
}

/** Starts a stream, or changes the source of the running one. */
export async function shareScreen(): Promise<void> {
  const { channel } = voicePermissions.get();
  const quality = voiceSettings.get();
  try {
    const canRestrict = "restrictOwnAudio" in navigator.mediaDevices.getSupportedConstraints();
    const stream = await navigator.mediaDevices.getDisplayMedia(displayOptions(quality, canRestrict));
    const [[video], [audio]] = [stream.getVideoTracks(), stream.getAudioTracks()];
    if (!video) return;
    video.addEventListener("ended", stopScreen);
    video.contentHint = contentHint(quality);
    if (audio) audio.contentHint = "music";
    if (audio && wouldEcho(video.getSettings(), audio.getSettings() as object)) {
      audio.stop();
      stream.removeTrack(audio);
      toast(getStrings(voiceStrings).noStreamSound);
    }
    batch(() => {
      stopScreen();
      screen.set(stream);
      if (voicePermissions.get().channel !== channel) stopScreen();
    });
  } catch (error) {
    if (!isPickerClosed(error as Error)) toast(getStrings(voiceStrings).notShared);
  }
}

/** Gives a running stream the chosen quality. */
export async function applyStreamQuality(): Promise<void> {
  const video = screen.get()?.getVideoTracks()[0];
  if (!video) return;
  video.contentHint = contentHint(voiceSettings.get());
  await video.applyConstraints(screenConstraints(voiceSettings.get()));
}

export function stopScreen(): void {
  for (const track of screen.get()?.getTracks() ?? []) track.stop();
  screen.set(undefined);
}

export function stopVideo(): void {
  batch(() => {
    wantsCamera.set(false);
    camera.setConstraints(undefined);
    stopScreen();
  });
}

/** Whether the user has asked to speak on the stage. */
export const wantsToSpeak = new Cell(false);

watch(
  () => ({ now: voicePermissions.get(), chosen: voiceSettings.get() }),
  ({ now, chosen }, { now: previous }) => {
    const isMoved = now.channel !== previous.channel;
    // Pictures were meant for the people of one room.
    if (isMoved || !now.streams) stopVideo();
    microphone.setConstraints(now.speaks ? microphoneConstraints(chosen) : undefined);
    const isRaised = !isMoved && previous.isAudience && !now.isAudience;
    // No moderator opens a microphone whose owner has not asked for it.
    if (isRaised && !wantsToSpeak.get()) {
      updateVoiceSettings({ isMuted: true });
      const { invited, unmute } = getStrings(voiceStrings);
      toast(invited, { label: unmute, run: () => updateVoiceSettings({ isMuted: false, isDeaf: false }) });
    }
    if (isRaised || isMoved) wantsToSpeak.set(false);
  },
);
watch(
  () => (wantsCamera.get() ? cameraConstraints(voiceSettings.get()) : undefined),
  (wanted) => camera.setConstraints(wanted),
);
watch(
  () => camera.error.get(),
  (trouble) => {
    if (!trouble) return;
    toast(getStrings(voiceStrings).cameraTrouble[trouble]);
    wantsCamera.set(false);
  },
);
