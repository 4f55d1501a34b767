/** An AudioContext that runs only while something uses it. */
class SharedContext {
  readonly #latencyHint: AudioContextLatencyCategory;
  #context: AudioContext | undefined;
  #users = 0;

  constructor(latencyHint: AudioContextLatencyCategory) {
    this.#latencyHint = latencyHint;
  }

  acquire(): AudioContext {
    this.#context ??= new AudioContext({ latencyHint: this.#latencyHint });
    this.#users += 1;
    void this.#context.resume();
    return this.#context;
  }

  release(): void {
    this.#users -= 1;
    if (this.#users === 0) void this.#context?.suspend();
  }
}

/** For sound that is only measured. Its long buffers cost less. */
export const meterContext = new SharedContext("playback");
/** For sound that somebody hears. */
export const effectContext = new SharedContext("interactive");
