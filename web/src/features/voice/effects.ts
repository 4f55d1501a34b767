import { effectContext } from "./audio-context";

/** The worklet's address, from the build. */
declare const GATE_WORKLET: string;

/** A track on its way through an audio node. */
class Effect {
  readonly track: MediaStreamTrack;
  protected readonly context = effectContext.acquire();
  protected readonly input: MediaStreamAudioSourceNode;
  protected readonly output: MediaStreamAudioDestinationNode;

  constructor(source: MediaStreamTrack, channelCount: number) {
    this.input = this.context.createMediaStreamSource(new MediaStream([source]));
    this.output = new MediaStreamAudioDestinationNode(this.context, { channelCount });
    this.track = this.output.stream.getTracks()[0] as MediaStreamTrack;
  }

  close(): void {
    this.input.disconnect();
    this.track.stop();
    effectContext.release();
  }
}

/** Makes a track louder, which an audio element cannot. */
export class Amplifier extends Effect {
  readonly #node = new GainNode(this.context);

  constructor(source: MediaStreamTrack) {
    super(source, 2);
    this.input.connect(this.#node).connect(this.output);
  }

  set gain(value: number) {
    this.#node.gain.value = value;
  }
}

/** Passes a microphone only while it is louder than a threshold. */
export class Gate extends Effect {
  readonly #node: Promise<AudioWorkletNode | undefined>;

  constructor(source: MediaStreamTrack) {
    super(source, 1);
    this.#node = this.#start();
  }

  /** In decibels, 0 at full scale. */
  set threshold(value: number) {
    void this.#node.then((node) => {
      const parameter = node?.parameters.get("threshold");
      if (parameter) parameter.value = value;
    });
  }

  override close(): void {
    super.close();
    void this.#node.then((node) => node?.port.postMessage("close"));
  }

  async #start(): Promise<AudioWorkletNode | undefined> {
    try {
      await this.context.audioWorklet.addModule(GATE_WORKLET);
    } catch (error) {
      // Being heard matters more than the threshold.
      console.warn(error);
      if (this.track.readyState === "live") this.input.connect(this.output);
      return undefined;
    }
    if (this.track.readyState !== "live") return undefined;
    const node = new AudioWorkletNode(this.context, "gate", { channelCount: 1, channelCountMode: "explicit" });
    this.input.connect(node).connect(this.output);
    return node;
  }
}
