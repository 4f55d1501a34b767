import { meterContext } from "./audio-context";

/** About a tenth of a second, so that a sample every `meterIntervalMs` misses little. */
const samples = new Float32Array(4096);

export const meterIntervalMs = 80;

/** Measures how loud a track is. */
export class Meter {
  readonly #source: MediaStreamAudioSourceNode;
  readonly #analyser: AnalyserNode;

  constructor(track: MediaStreamTrack) {
    const context = meterContext.acquire();
    this.#analyser = new AnalyserNode(context, { fftSize: samples.length });
    this.#source = context.createMediaStreamSource(new MediaStream([track]));
    this.#source.connect(this.#analyser);
  }

  /** From 0 at -60 dB to 1 at full scale. */
  get level(): number {
    this.#analyser.getFloatTimeDomainData(samples);
    let energy = 0;
    for (const sample of samples) energy += sample * sample;
    return Math.max(0, 1 + Math.log10(energy / samples.length) / 6);
  }

  close(): void {
    this.#source.disconnect();
    meterContext.release();
  }
}
