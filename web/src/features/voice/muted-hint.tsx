import { voiceStrings } from "strings/voice";
import { Cell } from "../../core/reactive";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { GatedTrack } from "./gated-track";
import { icons } from "./icons";
import { microphone } from "./local-media";
import { isTesting } from "./microphone";
import { voiceSettings } from "./preferences";
import { isTalkKeyHeld, usesPushToTalk } from "./push-to-talk";
import { watch } from "./watch";

/** A cough holds the gate open for less than this. */
const showAfterMs = 700;
const hideAfterMs = 3000;

const isShown = new Cell(false);
/** It listens to a copy of the muted track. Its output goes nowhere. */
const listener = new GatedTrack();
let copy: MediaStreamTrack | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

function mutedTrack(): MediaStreamTrack | undefined {
  const { isMuted, isDeaf } = voiceSettings.get();
  return (isMuted || isDeaf) && !isTesting.get() ? microphone.track.get() : undefined;
}

watch(
  () => ({ track: usesPushToTalk() ? undefined : mutedTrack(), chosen: voiceSettings.get() }),
  ({ track, chosen }, previous) => {
    if (track !== previous.track) {
      copy?.stop();
      copy = track && Object.assign(track.clone(), { enabled: true });
    }
    listener.update(copy, { threshold: chosen.autoSensitivity ? "automatic" : chosen.threshold, volume: 0 });
  },
);
watch(
  () => mutedTrack() && (usesPushToTalk() ? isTalkKeyHeld.get() : listener.isOpen),
  (isTalking) => {
    clearTimeout(timer);
    if (isTalking === undefined) isShown.set(false);
    else timer = setTimeout(() => isShown.set(isTalking), isTalking ? showAfterMs : hideAfterMs);
  },
);

/** Tells somebody who talks that they are muted. */
export function MutedHint() {
  const t = useStrings(voiceStrings);
  if (!useValue(() => isShown.get(), [])) return null;
  return (
    <output className="voice-muted-hint">
      <Icon name={icons.muted} />
      {t.talkingWhileMuted}
    </output>
  );
}
