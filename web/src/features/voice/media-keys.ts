// To get the play key, the page plays a silent file. That takes the key from music players, which is why it is a
// setting.

import { voiceStrings } from "strings/voice";
import { getStrings } from "../../core/i18n/strings";
import { voiceFlags, voicePermissions, wantsCamera } from "./local-media";
import { toggleMicrophone } from "./microphone";
import { toggleMute, voiceSettings } from "./preferences";
import { voiceSession } from "./state";
import { watch } from "./watch";
import { wavUrl } from "./wav";

// The call's switches outside the window: the browser's call controls, and the buttons of headsets and keyboards (Media Session).

/** TypeScript does not know the parts for calls. */
interface CallSession {
  setActionHandler(action: string, handler: (() => void) | null): void;
  setMicrophoneActive?(isActive: boolean): Promise<void> | undefined;
  setCameraActive?(isActive: boolean): Promise<void> | undefined;
}

let silence: HTMLAudioElement | undefined;

/** Browsers give the play key only to a page that plays a file of over five seconds. */
function silentFile(): string {
  const [rate, seconds] = [8000, 10];
  return wavUrl(new Int16Array(rate * seconds), rate);
}

export function listenToMediaKeys(leave: () => void): void {
  if (!("mediaSession" in navigator)) return;
  const session = navigator.mediaSession as CallSession;
  const handle = (action: string, handler: false | (() => void)) => {
    try {
      session.setActionHandler(action, handler || null);
    } catch {
      // This browser does not know the action.
    }
  };
  watch(
    () => JSON.stringify([voiceSession.get()?.channel, voicePermissions.get(), voiceSettings.get()]),
    () => {
      const isIn = Boolean(voiceSession.get());
      const { speaks, streams } = voicePermissions.get();
      const isMuted = voiceSettings.get().isMuted || voiceSettings.get().isDeaf;
      const hasKeys = isIn && speaks && voiceSettings.get().mediaKeys;
      handle("togglemicrophone", isIn && speaks && toggleMicrophone);
      handle("togglecamera", isIn && streams && (() => wantsCamera.update((isOn) => !isOn)));
      handle("hangup", isIn && leave);
      // Systems also pause when a headset is taken off, which must never open the microphone.
      handle("pause", hasKeys && (() => isMuted || toggleMute()));
      handle("play", hasKeys && (() => isMuted && toggleMicrophone()));
      navigator.mediaSession.metadata = hasKeys ? new MediaMetadata({ title: getStrings(voiceStrings).room }) : null;
      if (hasKeys) {
        silence ??= Object.assign(new Audio(silentFile()), { loop: true });
        // The file's state decides which of the two the one key sends next.
        if (isMuted) silence.pause();
        else silence.play().catch(() => {});
      } else if (silence) {
        // A paused file would keep the keys from other players.
        URL.revokeObjectURL(silence.src);
        silence.removeAttribute("src");
        silence.load();
        silence = undefined;
      }
    },
  );
  watch(
    () => voiceSession.get() && JSON.stringify([voiceFlags(), voiceSettings.get().isMuted]),
    (isIn) => {
      if (!isIn) return;
      const { isMuted, isDeaf } = voiceSettings.get();
      // Not the flag: a browser may mute the track in response, which would keep that set.
      session.setMicrophoneActive?.(!isMuted && !isDeaf)?.catch(() => {});
      session.setCameraActive?.(voiceFlags().self_video)?.catch(() => {});
    },
  );
}
