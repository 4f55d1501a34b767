import { voiceEntryStrings } from "strings/voiceEntry";
import { IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { icons } from "./icons";
import { toggleDeaf, toggleMute, voiceSettings } from "./preferences";

/** Mute and deafen outside a call, so that one can join muted. */
export function MuteButtons() {
  const t = useStrings(voiceEntryStrings);
  const { isMuted, isDeaf } = useValue(() => voiceSettings.get(), []);
  return (
    <div className="voice-mute-buttons">
      <IconButton
        icon={isMuted || isDeaf ? icons.muted : icons.microphone}
        label={t.mute}
        aria-pressed={isMuted || isDeaf}
        onClick={toggleMute}
      />
      <IconButton
        icon={isDeaf ? icons.deaf : icons.headphones}
        label={t.deafen}
        aria-pressed={isDeaf}
        onClick={toggleDeaf}
      />
    </div>
  );
}
