import { persisted } from "../../core/persisted";
import { defaultVoiceSettings, parseVoiceSettings, parseVolumes, type VoiceSettings } from "./settings";

export const voiceSettings = persisted<VoiceSettings>("voice", defaultVoiceSettings, parseVoiceSettings);

/** The volumes that were changed, by track key. */
export const volumes = persisted("volumes", {}, parseVolumes);

export function updateVoiceSettings(change: Partial<VoiceSettings>): void {
  voiceSettings.update((now) => ({ ...now, ...change }));
}

/** Unmuting also undeafens: nobody should be heard who cannot hear. */
export function toggleMute(): void {
  const { isMuted, isDeaf } = voiceSettings.get();
  updateVoiceSettings({ isMuted: !(isMuted || isDeaf), isDeaf: false });
}

export function toggleDeaf(): void {
  updateVoiceSettings({ isDeaf: !voiceSettings.get().isDeaf });
}
