import { remembered } from "../../core/persisted";
import { readChoices, readVolumes, usualChoices, type VoiceChoices } from "./settings";

export const choices = remembered<VoiceChoices>("voice", usualChoices, readChoices);

/** The volumes that were turned down, by track key. */
export const volumes = remembered("volumes", {}, readVolumes);

export function choose(change: Partial<VoiceChoices>): void {
  choices.update((now) => ({ ...now, ...change }));
}

/** Unmuting also undeafens: nobody should be heard who cannot hear. */
export function toggleMute(): void {
  const { isMuted, isDeaf } = choices.get();
  choose({ isMuted: !(isMuted || isDeaf), isDeaf: false });
}

export function toggleDeaf(): void {
  choose({ isDeaf: !choices.get().isDeaf });
}
