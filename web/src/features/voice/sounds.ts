import { subscribe } from "../../core/event-bus";
import type { Id, User } from "../../core/model/types";
import { client } from "../../core/start";
import { Table } from "../../core/store/table";
import { useQuery } from "../../ui/query";
import { setSpeaker } from "./playback";
import { voiceSettings } from "./preferences";
import { ownState, voiceSession } from "./state";
import { volumeOf } from "./volume";
import { watch } from "./watch";

export interface SoundboardSound {
  readonly sound_id: Id;
  readonly name: string;
  readonly volume: number;
  readonly emoji_id: Id | null;
  readonly emoji_name: string | null;
  readonly user?: User;
}

/** The server's limit. It reads only a file's headers, which may lie. */
export const maxSoundSeconds = 5.2;
const maxAtOnce = 8;

/** By who plays it. Their next sound ends it. */
const playing = new Map<string, () => void>();
/** The emoji of the sound that somebody plays. */
export const playedEmoji = new Table<string>();

export function useSounds(guild: Id) {
  return useQuery(`sounds/${guild}`, async (signal) => {
    const path = `/guilds/${guild}/soundboard-sounds` as const;
    return (await client.api.get(path, {}, signal)).items;
  });
}

/** As `EmojiGlyph` takes it. */
export function emojiOf(id: Id | null | undefined, name: string | null | undefined): string {
  return id ? `${name ?? "emoji"}:${id}` : (name ?? "");
}

/** Plays a sound for this person alone. */
export function preview({ sound_id, volume }: SoundboardSound): void {
  play("preview", sound_id, volume);
}

function play(player: string, sound: Id, volume: number, emoji = ""): void {
  playing.get(player)?.();
  if (playing.size >= maxAtOnce) return;
  const { soundboardVolume, speaker } = voiceSettings.get();
  const element = new Audio(`/soundboard-sounds/${sound}`);
  const stop = () => {
    if (playing.get(player) !== stop) return;
    element.pause();
    playing.delete(player);
    playedEmoji.delete(player);
  };
  playing.set(player, stop);
  if (emoji) playedEmoji.put(player, emoji);
  element.volume = Math.min(1, Math.max(0, volume * soundboardVolume));
  // iOS ignores the volume.
  element.muted = volume * soundboardVolume <= 0;
  element.onended = stop;
  setSpeaker(element, speaker);
  element.play().then(() => setTimeout(stop, maxSoundSeconds * 1000), stop);
}

const refresh = ({ guild_id }: { guild_id: Id }) => client.queries.invalidate(`sounds/${guild_id}`);
const isListening = () => Boolean(voiceSession.get()) && !voiceSettings.get().isDeaf && !ownState()?.deaf;

subscribe({
  READY: () => client.queries.invalidate("sounds/"),
  GUILD_SOUNDBOARD_SOUND_CREATE: refresh,
  GUILD_SOUNDBOARD_SOUND_UPDATE: refresh,
  GUILD_SOUNDBOARD_SOUND_DELETE: refresh,
  VOICE_CHANNEL_EFFECT_SEND({ channel_id, user_id, sound_id, sound_volume = 1, emoji }) {
    // Somebody who was turned down is as quiet on the soundboard.
    const volume = sound_volume * Math.min(1, volumeOf(`${user_id} microphone`));
    if (sound_id && channel_id === voiceSession.get()?.channel && isListening())
      play(user_id, sound_id, volume, emojiOf(emoji?.id, emoji?.name));
  },
});
watch(isListening, () => {
  for (const stop of playing.values()) stop();
});
