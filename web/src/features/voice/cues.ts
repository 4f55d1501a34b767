import type { Id } from "../../core/model/types";
import type { VoiceSession } from "./membership";

export const cueSampleRate = 24_000;

/** Each sound's time between notes in seconds, then its notes in semitones above 440 Hz. What begins rises, and what ends falls. */
export const cues = {
  connected: [0.08, 5, 9, 12, 17],
  disconnected: [0.08, 17, 12, 9, 5],
  joined: [0.11, 10, 17],
  left: [0.11, 17, 10],
  muted: [0.05, 0, -3],
  unmuted: [0.05, -3, 5],
  deafened: [0.06, -1, -4, -11],
  undeafened: [0.06, -11, -4, -1],
  streamStarted: [0.05, 17, 19, 24],
  streamEnded: [0.05, 24, 19, 17],
  reconnecting: [0.2, -2, -2],
  dropped: [0.19, 11, 5, -1, -1],
  ring: [0.13, 12, 16, 19, 12, 16, 19],
} as const;

export type Cue = keyof typeof cues;

/** Synthesizes a sound from soft, bell-like notes. */
export function samplesOf(cue: Cue): Int16Array<ArrayBuffer> {
  const [seconds, ...notes] = cues[cue];
  const step = Math.round(seconds * cueSampleRate);
  const samples = new Int16Array(step * (notes.length + 2));
  for (const [index, note] of notes.entries()) {
    const anglePerSample = (2 * Math.PI * 440 * 2 ** (note / 12)) / cueSampleRate;
    for (let i = 0; i < 3 * step; i += 1) {
      // A note fades in and out, or it would click.
      const envelope = Math.min(1, i / 120) * (1 - i / (3 * step)) ** 3;
      const wave = Math.sin(i * anglePerSample) + 0.2 * Math.sin(2 * i * anglePerSample);
      const at = index * step + i;
      samples[at] = (samples[at] ?? 0) + 5000 * envelope * wave;
    }
  }
  return samples;
}

/** The part of a call whose changes make a sound. */
export interface CallSnapshot {
  readonly session: VoiceSession | undefined;
  readonly isAudience: boolean;
  readonly isMuted: boolean;
  readonly isDeaf: boolean;
  /** Without a stage's audience. Undefined while the page does not know who is there. */
  readonly room: { readonly others: readonly Id[]; readonly streamers: readonly Id[] } | undefined;
}

/** The sound for a change. Of several changes at once, the person's own comes first. */
export function cueFor(now: CallSnapshot, before: CallSnapshot): Cue | undefined {
  if (now.isAudience) return undefined;
  if (now.session?.channel !== before.session?.channel) return undefined;
  if (now.isDeaf !== before.isDeaf) return now.isDeaf ? "deafened" : "undeafened";
  if (now.isMuted !== before.isMuted) return now.isMuted ? "muted" : "unmuted";
  if (now.session?.status !== "connected") return undefined;
  if (before.session?.status === "connecting") return "connected";
  if (now.isDeaf || !now.room || !before.room) return undefined;
  if (hasMore(now.room.others, before.room.others)) return "joined";
  if (hasMore(before.room.others, now.room.others)) return "left";
  if (hasMore(now.room.streamers, before.room.streamers)) return "streamStarted";
  return hasMore(before.room.streamers, now.room.streamers) ? "streamEnded" : undefined;
}

function hasMore(these: readonly Id[], those: readonly Id[]): boolean {
  return these.some((id) => !those.includes(id));
}
