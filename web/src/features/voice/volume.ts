import type { Id } from "../../core/model/types";
import { parseStringList, persisted } from "../../core/persisted";
import { voiceSettings, volumes } from "./preferences";
import { prioritySpeakers } from "./priority";
import { myId } from "./state";
import { parseTrackKey, type TrackKey } from "./tracks";

/** The volume of everything else while a priority speaker talks. */
const loweredVolume = 0.2;

/** The people whom this person has muted for themselves. Their volumes are kept. */
export const mutedPeople = persisted<readonly Id[]>("muted-people", [], parseStringList);

export function toggleMuteOf(user: Id): void {
  mutedPeople.update((all) => (all.includes(user) ? all.filter((one) => one !== user) : [...all, user]));
}

function chosenVolume(key: TrackKey): number {
  const { user_id, source } = parseTrackKey(key);
  return source === "microphone" && mutedPeople.get().includes(user_id) ? 0 : (volumes.get()[key] ?? 1);
}

/** How loud a track is played. 1 is 100 %. */
export function volumeOf(key: TrackKey): number {
  const { isDeaf, outputVolume } = voiceSettings.get();
  const prioritised = [...prioritySpeakers.entries()]
    .filter(([user]) => user !== myId())
    .map(([user]): TrackKey => `${user} microphone`)
    .filter(chosenVolume);
  const isLowered = prioritised.length > 0 && !prioritised.includes(key);
  return isDeaf ? 0 : chosenVolume(key) * outputVolume * (isLowered ? loweredVolume : 1);
}
