import { holdWakeLock } from "../../core/page/wake-lock";

/** The first that the browser can record is used. H.264 plays on the most devices. */
const formats = ["video/mp4;codecs=avc1,mp4a.40.2", "video/webm;codecs=vp8,opus", "video/mp4"];
const audioBitsPerSecond = 64_000;
const videoBits = { least: 150_000, most: 2_500_000 };
const framesPerSecond = 30;

export type Compress = (onProgress: (share: number) => void, signal: AbortSignal) => Promise<File>;

/** Returns what makes a video fit `limit` bytes. Undefined if the browser cannot play or record it, or it is too long. */
export async function videoCompressor(file: File, limit: number): Promise<Compress | undefined> {
  const mimeType = formats.find((one) => globalThis.MediaRecorder?.isTypeSupported(one));
  const seconds = mimeType && (await durationOf(file));
  if (!mimeType || !seconds) return undefined;
  // Encoders miss their rate, so a fifth stays free.
  const bits = Math.min(videoBits.most, (limit * 8 * 0.8) / seconds - audioBitsPerSecond);
  if (bits < videoBits.least) return undefined;
  const side = bits > 1_200_000 ? 720 : bits > 500_000 ? 480 : 360;
  return async (onProgress, signal) => {
    const onTime = (time: number) => onProgress(Math.min(1, time / seconds));
    let made = await record(file, { mimeType, bits, side }, onTime, signal);
    if (made.size > limit) {
      const share = (0.7 * limit) / made.size;
      made = await record(file, { mimeType, bits: bits * share, side: side * Math.sqrt(share) }, onTime, signal);
    }
    if (made.size === 0 || made.size > limit) throw new Error("The video does not fit.");
    const extension = mimeType.includes("mp4") ? "mp4" : "webm";
    return new File([made], `${file.name.replace(/\.\w+$/, "")}.${extension}`, { type: `video/${extension}` });
  };
}

function open(file: Blob): HTMLVideoElement {
  return Object.assign(document.createElement("video"), { playsInline: true, src: URL.createObjectURL(file) });
}

function close(video: HTMLVideoElement): void {
  URL.revokeObjectURL(video.src);
  video.removeAttribute("src");
  video.load();
}

async function durationOf(file: Blob): Promise<number | undefined> {
  const video = open(file);
  await new Promise((done) => Object.assign(video, { onloadedmetadata: done, onerror: done }));
  // A recording may not state its length, and the browser then finds it by seeking.
  if (video.duration === Number.POSITIVE_INFINITY) {
    await new Promise((done) => Object.assign(video, { onseeked: done, onerror: done, currentTime: 1e9 }));
  }
  const seconds = video.videoWidth > 0 ? video.duration : undefined;
  close(video);
  return seconds;
}

/** Plays the video unseen and unheard, and records it. `side` limits its shorter side. */
async function record(
  file: Blob,
  { mimeType, bits, side }: { mimeType: string; bits: number; side: number },
  onTime: (seconds: number) => void,
  signal: AbortSignal,
): Promise<Blob> {
  const video = open(file);
  const audio = new AudioContext();
  const sound = audio.createMediaStreamDestination();
  audio.createMediaElementSource(video).connect(sound);
  const release = holdWakeLock();
  const listeners = new AbortController();
  let timer: ReturnType<typeof setInterval> | undefined;
  let stream: MediaStream | undefined;
  try {
    // Safari lets it play only during the click.
    await Promise.all([video.play(), audio.resume()]);
    signal.throwIfAborted();
    const share = Math.min(1, side / Math.min(video.videoWidth, video.videoHeight));
    const even = (length: number) => 2 * Math.max(1, Math.round((length * share) / 2));
    const [width, height] = [even(video.videoWidth), even(video.videoHeight)];
    const canvas = Object.assign(document.createElement("canvas"), { width, height });
    const draw = () => canvas.getContext("2d")?.drawImage(video, 0, 0, width, height);
    draw();
    timer = setInterval(draw, 1000 / framesPerSecond);
    stream = new MediaStream([...canvas.captureStream().getTracks(), ...sound.stream.getTracks()]);
    const recorder = new MediaRecorder(stream, { mimeType, videoBitsPerSecond: Math.round(bits), audioBitsPerSecond });
    return await new Promise<Blob>((done, failed) => {
      // A hidden page draws no frames.
      const follow = () => (document.hidden ? video.pause() : video.play().catch(failed));
      document.addEventListener("visibilitychange", follow, { signal: listeners.signal });
      signal.addEventListener("abort", () => failed(signal.reason), { signal: listeners.signal });
      video.onpause = () => !video.ended && recorder.state === "recording" && recorder.pause();
      video.onplay = () => recorder.state === "paused" && recorder.resume();
      video.ontimeupdate = () => onTime(video.currentTime);
      video.onended = () => recorder.stop();
      video.onerror = failed;
      recorder.onerror = failed;
      const parts: Blob[] = [];
      recorder.ondataavailable = ({ data }) => parts.push(data);
      recorder.onstop = () => done(new Blob(parts));
      recorder.start();
    });
  } finally {
    listeners.abort();
    clearInterval(timer);
    for (const track of stream?.getTracks() ?? []) track.stop();
    close(video);
    void audio.close();
    release();
  }
}
