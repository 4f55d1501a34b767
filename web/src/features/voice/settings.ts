/** This browser's voice settings. They are stored in localStorage, so the keys must stay. A device of "" is the system default. */
export const defaultVoiceSettings = {
  microphone: "",
  camera: "",
  speaker: "",
  cameraHeight: 720,
  noiseSuppression: true,
  echoCancellation: true,
  autoGainControl: true,
  pushToTalk: false,
  talkKey: "F8",
  /** Listens to Flux Talk Key. Any local program could take its port, so only the person turns this on. */
  talkKeyApp: false,
  /** Otherwise the microphone is sent only above `threshold`, in decibels. */
  autoSensitivity: true,
  threshold: -45,
  mediaKeys: false,
  callSounds: true,
  soundboardVolume: 1,
  /** "motion" or "text". */
  streamMode: "motion",
  streamHeight: 720,
  streamFrameRate: 60,
  /** "VP8", "H264", or "" for the one that the hardware encodes. */
  videoCodec: "",
  isMuted: false,
  isDeaf: false,
};

export type VoiceSettings = Readonly<typeof defaultVoiceSettings>;

/** A stored value of the wrong type falls back to the default. */
export function parseVoiceSettings(stored: unknown): VoiceSettings {
  const found: Record<string, unknown> = Object(stored);
  const entries = Object.entries(defaultVoiceSettings).map(([key, fallback]) => [
    key,
    typeof found[key] === typeof fallback ? found[key] : fallback,
  ]);
  return Object.fromEntries(entries);
}

export const maxVolume = 2;

export function parseVolumes(stored: unknown): Readonly<Record<string, number>> {
  const entries = Object.entries<number>(Object(stored));
  return Object.fromEntries(
    entries.filter(([, volume]) => typeof volume === "number" && volume >= 0 && volume <= maxVolume),
  );
}

export function microphoneConstraints({
  microphone,
  noiseSuppression,
  echoCancellation,
  autoGainControl,
}: VoiceSettings): MediaStreamConstraints {
  return { audio: { ...device(microphone), noiseSuppression, echoCancellation, autoGainControl } };
}

export function cameraConstraints({ camera, cameraHeight: height }: VoiceSettings): MediaStreamConstraints {
  return { video: { ...device(camera), height, width: (height * 16) / 9, frameRate: height > 180 ? 30 : 15 } };
}

/** Browsers pass over a device that is merely preferred. */
function device(id: string): MediaTrackConstraints {
  return id ? { deviceId: { exact: id } } : {};
}
