import { oggOpus, opusRate, packetSamples } from "./ogg";
import { maxSoundSeconds } from "./sounds";

/** The server's limit. */
const maxBytes = 512 << 10;
/** A file is decoded whole, and ten minutes of stereo take 230 MB. */
const maxSource = { bytes: 20 << 20, seconds: 600 };

export const clipSeconds = 5;
/** Plain HTTP and older browsers have no encoder. */
export const canTrim = "AudioEncoder" in globalThis;

/** A part of a chosen file, in seconds. */
export interface Clip {
  file: File;
  /** Absent if the browser cannot trim. */
  audio: AudioBuffer | undefined;
  start: number;
  length: number;
  /** Whether the file is uploaded as it is. */
  isWhole: boolean;
}

/** Undefined if the file neither fits the server's limits nor can be trimmed. */
export async function readClip(file: File): Promise<Clip | undefined> {
  const seconds = file.size > maxSource.bytes ? Number.NaN : await durationOf(file);
  const isWhole = file.size <= maxBytes && seconds <= maxSoundSeconds && /\.(mp3|og[ga]|opus)$/i.test(file.name);
  const decode = async () => new OfflineAudioContext(1, 1, opusRate).decodeAudioData(await file.arrayBuffer());
  const audio = canTrim && seconds <= maxSource.seconds ? await decode().catch(() => undefined) : undefined;
  return audio || isWhole ? { file, audio, start: 0, length: Math.min(seconds, clipSeconds), isWhole } : undefined;
}

/** NaN if the browser cannot play the file. */
function durationOf(file: File): Promise<number> {
  const url = URL.createObjectURL(file);
  return new Promise<number>((resolve) => {
    const element = new Audio(url);
    element.onloadedmetadata = () => resolve(element.duration);
    element.onerror = () => resolve(Number.NaN);
  }).finally(() => URL.revokeObjectURL(url));
}

export async function encodeClip({ file, audio, start, length, isWhole }: Clip): Promise<Blob> {
  if (isWhole || !audio) return file;
  const format = { sampleRate: opusRate, numberOfChannels: Math.min(2, audio.numberOfChannels) };
  const frames = Math.round(length * opusRate);
  const data = new Float32Array(frames * format.numberOfChannels);
  for (let channel = 0; channel < format.numberOfChannels; channel += 1) {
    audio.copyFromChannel(
      data.subarray(channel * frames, (channel + 1) * frames),
      channel,
      Math.round(start * opusRate),
    );
  }
  const packets: Uint8Array[] = [];
  const encoder = new AudioEncoder({
    output(chunk) {
      const packet = new Uint8Array(chunk.byteLength);
      chunk.copyTo(packet);
      packets.push(packet);
    },
    // `flush` rejects with the same error.
    error() {},
  });
  encoder.configure({
    ...format,
    codec: "opus",
    bitrate: 128_000,
    opus: { frameDuration: (packetSamples * 1e6) / opusRate },
  });
  encoder.encode(new AudioData({ ...format, format: "f32-planar", numberOfFrames: frames, timestamp: 0, data }));
  await encoder.flush();
  encoder.close();
  return new Blob([oggOpus(packets, format.numberOfChannels)], { type: "audio/ogg" });
}
