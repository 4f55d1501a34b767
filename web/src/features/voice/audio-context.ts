import { denoiserRate } from "./speech/denoiser";

/** An AudioContext that runs only while something uses it. */
class SharedContext {
  readonly #create: () => AudioContext;
  #context: AudioContext | undefined;
  #users = 0;

  constructor(create: () => AudioContext) {
    this.#create = create;
  }

  acquire(): AudioContext {
    this.#context ??= this.#create();
    this.#users += 1;
    void this.#context.resume();
    return this.#context;
  }

  release(): void {
    this.#users -= 1;
    if (this.#users === 0) void this.#context?.suspend();
  }
}

/** A context at the denoiser's sample rate, unless the browser then refuses tracks at the device's rate, as older versions of Firefox do. */
function createEffectContext(): AudioContext {
  const native = new AudioContext();
  if (native.sampleRate === denoiserRate) return native;
  const resampled = new AudioContext({ sampleRate: denoiserRate });
  try {
    resampled.createMediaStreamSource(native.createMediaStreamDestination().stream);
  } catch {
    void resampled.close();
    return native;
  }
  void native.close();
  return resampled;
}

/** For sound that is only measured. Its long buffers cost less. */
export const meterContext = new SharedContext(() => new AudioContext({ latencyHint: "playback" }));
/** For sound that somebody hears. */
export const effectContext = new SharedContext(createEffectContext);
