let context: AudioContext | undefined;
let pause: ReturnType<typeof setTimeout> | undefined;

/** Two short, soft tones. Silent where the browser allows no sound before the first click. */
export function playChime(): void {
  context ??= new AudioContext();
  void context.resume();
  // A running context uses the processor even when it is silent.
  clearTimeout(pause);
  pause = setTimeout(() => context?.suspend(), 2000);
  const { currentTime: now, destination } = context;
  for (const [index, pitch] of [660, 880].entries()) {
    const tone = context.createOscillator();
    const volume = context.createGain();
    const start = now + index * 0.09;
    tone.frequency.value = pitch;
    volume.gain.setValueAtTime(0.0001, start);
    volume.gain.exponentialRampToValueAtTime(0.12, start + 0.015);
    volume.gain.exponentialRampToValueAtTime(0.0001, start + 0.28);
    tone.connect(volume).connect(destination);
    tone.start(start);
    tone.stop(start + 0.3);
  }
}
