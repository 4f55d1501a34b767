import type { Id, VoiceState } from "../../core/model/types";
import type { TrackKey } from "./tracks";

/** The width at which so many tiles of 16:9 are largest in a box. */
export function tileWidth(count: number, width: number, height: number, gap: number): number {
  let best = 0;
  for (let columns = 1; columns <= count; columns += 1) {
    const rows = Math.ceil(count / columns);
    best = Math.max(best, Math.min((width + gap) / columns - gap, (((height + gap) / rows - gap) * 16) / 9));
  }
  return Math.floor(best);
}

/** The large tile of the speaker view: the chosen one, else the stream that was opened last, else whoever spoke last, else anybody else. */
export function featuredTile(
  states: readonly VoiceState[],
  me: Id,
  watched: readonly Id[],
  chosen?: TrackKey,
  spoke?: Id,
): TrackKey | undefined {
  const tiles = states.flatMap(tilesOf);
  const others = states.filter(({ user_id }) => user_id !== me).flatMap(tilesOf);
  return (
    tiles.find((key) => key === chosen) ??
    others.find((key) => key === `${watched.at(-1)} screen`) ??
    others.find((key) => key === `${spoke} camera`) ??
    others[0] ??
    tiles[0]
  );
}

/** A person's tiles. The camera's shows their face while it is off. */
export function tilesOf({ user_id: user, self_stream }: VoiceState): TrackKey[] {
  return self_stream ? [`${user} camera`, `${user} screen`] : [`${user} camera`];
}

/** Streams come first and then cameras, so that a full room shows them without scrolling. */
export function orderedTiles(states: readonly VoiceState[]): { key: TrackKey; state: VoiceState }[] {
  const tiles = states.flatMap((state) => tilesOf(state).map((key) => ({ key, state })));
  const rank = ({ key, state }: (typeof tiles)[number]) => (key.endsWith("screen") ? 0 : state.self_video ? 1 : 2);
  return tiles.sort((a, b) => rank(a) - rank(b));
}

/** A stage's listeners: raised hands first, the longest waiting in front. */
export function audienceOf(states: readonly VoiceState[]): VoiceState[] {
  const asked = (state: VoiceState) => Date.parse(state.request_to_speak_timestamp ?? "");
  const all = states.filter(({ suppress }) => suppress);
  const raised = all.filter((state) => state.request_to_speak_timestamp).sort((a, b) => asked(a) - asked(b));
  return [...raised, ...all.filter((state) => !state.request_to_speak_timestamp)];
}
