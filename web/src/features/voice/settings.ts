/** The person's choices for voice in this browser. A device of "" is the system's. */
export const usualChoices = {
  microphone: "",
  camera: "",
  speaker: "",
  cameraHeight: 720,
  noiseSuppression: true,
  echoCancellation: true,
  autoGainControl: true,
  pushToTalk: false,
  talkKey: "F8",
  isMuted: false,
  isDeaf: false,
};

export type VoiceChoices = Readonly<typeof usualChoices>;

/** Reads stored choices. A value of the wrong type gives way to the usual one. */
export function readChoices(stored: unknown): VoiceChoices {
  const found: Record<string, unknown> = Object(stored);
  const entries = Object.entries(usualChoices).map(([key, usual]) => [
    key,
    typeof found[key] === typeof usual ? found[key] : usual,
  ]);
  return Object.fromEntries(entries);
}

/** Reads stored volumes, which go from 0 to 1. */
export function readVolumes(stored: unknown): Readonly<Record<string, number>> {
  const entries = Object.entries<number>(Object(stored));
  return Object.fromEntries(entries.filter(([, volume]) => typeof volume === "number" && volume >= 0 && volume < 1));
}

export function microphoneOf({
  microphone,
  noiseSuppression,
  echoCancellation,
  autoGainControl,
}: VoiceChoices): MediaStreamConstraints {
  return { audio: { ...device(microphone), noiseSuppression, echoCancellation, autoGainControl } };
}

export function cameraOf({ camera, cameraHeight: height }: VoiceChoices): MediaStreamConstraints {
  return { video: { ...device(camera), height, width: (height * 16) / 9, frameRate: height > 180 ? 30 : 15 } };
}

/** Browsers pass over a device that is merely preferred. */
function device(id: string): MediaTrackConstraints {
  return id ? { deviceId: { exact: id } } : {};
}
