import { effectContext } from "./audio-context";

/** A track on its way through an audio node. */
export class Effect {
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
