import type { DraftFile } from "../../core/outbox/outbox";
import { Cell } from "../../core/reactive";
import { encodeWaveform } from "../files/waveform";
import { Meter } from "./meter";

/** Discord's limit. */
const maxSeconds = 20 * 60;
const sampleMs = 100;
/** The first that the browser can record is used. The server takes a file's type from its extension. */
const formats = [
  { mimeType: "audio/ogg;codecs=opus", extension: "ogg" },
  { mimeType: "audio/webm;codecs=opus", extension: "weba" },
  { mimeType: "audio/mp4", extension: "m4a" },
] as const;

/** Records one voice message from an open microphone, and closes that at the end. */
export class Recorder {
  /** `levels`: from 0 to 1. It ends by itself at the limit, or when the microphone is unplugged. */
  readonly progress = new Cell({ seconds: 0, levels: [] as readonly number[], hasEnded: false });
  readonly #recorder: MediaRecorder;
  readonly #file: Promise<Required<Pick<DraftFile, "file" | "recording">>>;

  constructor(microphone: MediaStream) {
    const { mimeType, extension } = formats.find((one) => MediaRecorder.isTypeSupported(one.mimeType)) ?? formats[0];
    const [track] = microphone.getAudioTracks() as [MediaStreamTrack];
    const recorder = new MediaRecorder(microphone, { mimeType, audioBitsPerSecond: 32_000 });
    recorder.start();
    const meter = new Meter(track);
    const start = performance.now();
    const elapsed = () => Math.round(performance.now() - start) / 1000;
    const timer = setInterval(() => {
      const { levels } = this.progress.get();
      // A background tab gets fewer turns, and the waveform must keep in step with the sound.
      const missed = Math.max(0, Math.round((elapsed() * 1000) / sampleMs) - levels.length);
      this.progress.set({
        seconds: elapsed(),
        levels: levels.concat(Array(missed).fill(meter.level)),
        hasEnded: false,
      });
      if (elapsed() >= maxSeconds) recorder.stop();
    }, sampleMs);
    const parts: Blob[] = [];
    recorder.ondataavailable = ({ data }) => parts.push(data);
    this.#recorder = recorder;
    this.#file = new Promise((done) => {
      recorder.onstop = () => {
        clearInterval(timer);
        meter.close();
        track.stop();
        this.progress.update((now) => ({ ...now, hasEnded: true }));
        done({
          file: new File(parts, `voice-message.${extension}`, { type: mimeType }),
          recording: { duration_secs: elapsed(), waveform: encodeWaveform(this.progress.get().levels) },
        });
      };
    });
  }

  /** Ends the recording, if it still runs, and returns it. */
  stop() {
    this.#recorder.stop();
    return this.#file;
  }
}
