import type { VoiceSettings } from "./settings";

export type StreamQuality = Pick<VoiceSettings, "streamMode" | "streamHeight" | "streamFrameRate">;

/** What choosing a mode sets. */
export const streamPresets = {
  motion: { streamMode: "motion", streamHeight: 720, streamFrameRate: 60 },
  text: { streamMode: "text", streamHeight: 1080, streamFrameRate: 15 },
} as const;

/** How often a stream's preview is renewed. */
export const previewIntervalMs = 30_000;

export function screenConstraints({ streamHeight, streamFrameRate }: StreamQuality) {
  return { height: { max: streamHeight }, frameRate: { ideal: streamFrameRate, max: streamFrameRate } };
}

export function contentHint({ streamMode }: StreamQuality): string {
  return streamMode === "text" ? "detail" : "motion";
}

/** Whether `getDisplayMedia` failed because the person closed the picker. Chromium tells a refusal apart only by its message. */
export function isPickerClosed({ name, message }: Error): boolean {
  return name === "NotAllowedError" && !/system|policy/i.test(message);
}

/** The options of `getDisplayMedia`. `canRestrictOwnAudio`: the browser can leave this page's sound out of the system's. */
export function displayOptions(quality: StreamQuality, canRestrictOwnAudio: boolean) {
  return {
    video: screenConstraints(quality),
    audio: {
      echoCancellation: false,
      noiseSuppression: false,
      autoGainControl: false,
      channelCount: 2,
      restrictOwnAudio: true,
    },
    // This tab would send the call back into itself.
    selfBrowserSurface: "exclude",
    systemAudio: canRestrictOwnAudio ? "include" : "exclude",
    windowAudio: canRestrictOwnAudio ? "window" : "exclude",
  };
}

/** Whether a capture's sound may contain the call's. Browsers pass over options that they cannot keep, so only the settings tell. */
export function wouldEcho(video: { displaySurface?: string }, audio: { restrictOwnAudio?: boolean }): boolean {
  return video.displaySurface !== "browser" && audio.restrictOwnAudio !== true;
}

/** The bits a second of a stream's full size. */
export function streamBitrate({ streamHeight, streamFrameRate }: StreamQuality): number {
  const at30 = streamHeight > 720 ? 5_000_000 : 2_500_000;
  return Math.round(at30 * (streamFrameRate > 30 ? 1.6 : streamFrameRate < 30 ? 0.6 : 1));
}
