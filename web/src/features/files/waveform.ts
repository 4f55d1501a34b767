/** Discord's limit. */
const maxSamples = 256;

/** Exactly `count` levels. Each is the peak of those that it stands for, so that a short sound stays visible. */
export function resample(levels: readonly number[], count: number): number[] {
  return Array.from({ length: count }, (_, index) => {
    const start = Math.floor((index * levels.length) / count);
    const end = Math.max(start + 1, Math.floor(((index + 1) * levels.length) / count));
    return Math.max(0, ...levels.slice(start, end));
  });
}

/** Levels from 0 to 1 as the `waveform` of an attachment, which is never empty. */
export function encodeWaveform(levels: readonly number[]): string {
  const samples = resample(levels, Math.min(maxSamples, Math.max(1, levels.length)));
  return btoa(String.fromCharCode(...samples.map((level) => Math.round(Math.min(1, level) * 255))));
}

/** The server accepts only valid base64. */
export function decodeWaveform(waveform: string): number[] {
  return Array.from(atob(waveform), (byte) => byte.charCodeAt(0) / 255);
}

/** Such as 1:05. */
export function formatClock(seconds: number): string {
  const whole = Math.floor(seconds);
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, "0")}`;
}
