import { voiceStrings } from "strings/voice";
import { getStrings } from "../../core/i18n/strings";
import { Computed } from "../../core/reactive";
import { toast } from "../../ui/toast";
import { effectContext } from "./audio-context";
import { availableSpeaker, devicesOf } from "./devices";
import { elementFor, setSpeaker } from "./playback";
import { voiceSettings } from "./preferences";
import { voiceSession } from "./state";
import { watch } from "./watch";

export const speakerInUse = new Computed(() => availableSpeaker(voiceSettings.get().speaker));

watch(
  () => ({ chosen: voiceSettings.get().speaker, used: speakerInUse.get() }),
  ({ chosen, used }, previous) => {
    if (!voiceSession.get() || chosen !== previous.chosen || used === previous.used) return;
    const t = getStrings(voiceStrings);
    toast(
      t.speakerSwitched(devicesOf("audiooutput").find(({ deviceId }) => deviceId === used)?.label ?? t.systemDevice),
    );
  },
);

const noteSeconds = 0.4;
/** On the left, on the right, and on both sides. */
const notes = [
  { frequency: 523, pan: -1 },
  { frequency: 659, pan: 1 },
  { frequency: 784, pan: 0 },
];

/** Plays three notes on the chosen speaker, at the output volume. */
export async function testSpeaker(): Promise<void> {
  const { speaker, outputVolume } = voiceSettings.get();
  const context = effectContext.acquire();
  const output = new MediaStreamAudioDestinationNode(context);
  const element = elementFor(output.stream.getTracks()[0] as MediaStreamTrack);
  setSpeaker(element, speaker);
  element.play().catch(() => {});
  for (const [index, { frequency, pan }] of notes.entries()) {
    // The speaker needs a moment to start.
    const start = context.currentTime + (index + 0.5) * noteSeconds;
    const tone = new OscillatorNode(context, { frequency });
    const envelope = new GainNode(context, { gain: 0 });
    envelope.gain.setTargetAtTime(0.2 * outputVolume, start, 0.005).setTargetAtTime(0, start + 0.15, 0.04);
    tone.connect(envelope).connect(new StereoPannerNode(context, { pan })).connect(output);
    tone.start(start);
    tone.stop(start + noteSeconds);
  }
  await new Promise((done) => setTimeout(done, (notes.length + 1.5) * noteSeconds * 1000));
  element.srcObject = null;
  effectContext.release();
}
