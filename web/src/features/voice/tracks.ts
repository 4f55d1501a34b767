import type { Id, VoiceState } from "../../core/model/types";
import { type StreamQuality, streamBitrate } from "./stream";

export type Source = "microphone" | "camera" | "screen" | "screen_sound";
export type Kind = "audio" | "video";

/** Names one source of one person. */
export type TrackKey = `${Id} ${Source}`;

export function parseTrackKey(key: string): { user_id: Id; source: Source } {
  const [user_id, source] = key.split(" ") as [Id, Source];
  return { user_id, source };
}

export function kindOf(source: Source): Kind {
  return source === "camera" || source === "screen" ? "video" : "audio";
}

/**
 * The tracks to receive. Muted people are included, so that their first word needs no negotiation. An audience costs nothing, and
 * neither does a stream that is not `watched`.
 */
export function wantedTracks(states: readonly VoiceState[], me: Id, watched: readonly Id[]): TrackKey[] {
  const keys: TrackKey[] = [];
  for (const { user_id: user, suppress, self_video, self_stream } of states) {
    if (user === me) continue;
    if (!suppress) keys.push(`${user} microphone`);
    if (self_video) keys.push(`${user} camera`);
    if (self_stream && watched.includes(user)) keys.push(`${user} screen`, `${user} screen_sound`);
  }
  return keys;
}

/** A receiving section of the session description. One without a key is free. */
export interface Section {
  readonly kind: Kind;
  readonly key?: TrackKey;
}

/** Gives each wanted track a section. Tracks stay where they are, and free sections are used first, since none can be removed. */
export function assignSections(sections: readonly Section[], wanted: readonly TrackKey[]): Section[] {
  const missing = new Set(wanted);
  const next = sections.map((one): Section => (one.key && missing.delete(one.key) ? one : { kind: one.kind }));
  for (const key of missing) {
    const kind = kindOf(parseTrackKey(key).source);
    const free = next.findIndex((one) => !one.key && one.kind === kind);
    next[free < 0 ? next.length : free] = { kind, key };
  }
  return next;
}

/**
 * The simulcast layers for a picture of so many pixels, lowest first. Browsers drop the top layers of a small picture, so there the full
 * size moves down to a layer that is sent.
 */
export function layersOf(source: Source, pixels: number, stream: StreamQuality): RTCRtpEncodingParameters[] {
  const rids = source === "screen" ? ["l", "h"] : ["l", "m", "h"];
  const count = Math.min(rids.length, pixels >= 960 * 540 ? 3 : pixels >= 480 * 270 ? 2 : 1);
  const bitrates =
    source === "screen"
      ? [count > 1 ? 500_000 : streamBitrate(stream), streamBitrate(stream)]
      : [150_000, 500_000, 1_500_000];
  return rids.map((rid, index) => ({
    rid,
    active: index < count,
    scaleResolutionDownBy: 2 ** Math.max(0, count - 1 - index),
    maxBitrate: bitrates[index] ?? 0,
    ...(source === "screen" && { maxFramerate: Math.min(stream.streamFrameRate, index < count - 1 ? 30 : 60) }),
  }));
}

/**
 * Pauses the layers above the one that the server picks for `demand`, the greatest height at which anybody shows this picture of
 * `height`. The smaller ones go on, so that a receiver whose line fills can change down at once.
 */
export function pauseUnwanted(
  layers: RTCRtpEncodingParameters[],
  height: number,
  demand = Infinity,
): RTCRtpEncodingParameters[] {
  return layers.map((layer, index) => {
    const below = height / (layers[index - 1]?.scaleResolutionDownBy ?? Infinity);
    return below * 5 < demand * 4 ? layer : { ...layer, active: false };
  });
}

/** In the device's pixels, and rounded up, so that resizing a window sends few messages. */
export const reportedHeight = (height: number): number => Math.ceil((height * devicePixelRatio) / 90) * 90;
