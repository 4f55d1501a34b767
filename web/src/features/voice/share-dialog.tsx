import { voiceStrings } from "strings/voice";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { RadioGroup, Select } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { shareScreen } from "./local-media";
import { updateVoiceSettings, voiceSettings } from "./preferences";
import { streamPresets } from "./stream";

/** A stream's quality. The browser's own picker follows. */
export function ShareDialog({ onClose }: { onClose(): void }) {
  const t = useStrings(voiceStrings);
  const chosen = useValue(() => voiceSettings.get(), []);
  const start = () => {
    onClose();
    void shareScreen();
  };
  return (
    <Dialog title={t.share} onClose={onClose} onSubmit={start}>
      <RadioGroup
        label={t.streamQuality}
        value={chosen.streamMode === "text" ? "text" : "motion"}
        options={(["motion", "text"] as const).map((value) => ({ value, ...t.streamModes[value] }))}
        onChange={(mode) => updateVoiceSettings(streamPresets[mode])}
      />
      <div className="voice-pair">
        <Select
          label={t.resolution}
          value={String(chosen.streamHeight)}
          options={["720", "1080"].map((value) => ({ value, label: `${value}p` }))}
          onChange={(height) => updateVoiceSettings({ streamHeight: Number(height) })}
        />
        <Select
          label={t.frameRate}
          value={String(chosen.streamFrameRate)}
          options={["15", "30", "60"].map((value) => ({ value, label: `${value} FPS` }))}
          onChange={(rate) => updateVoiceSettings({ streamFrameRate: Number(rate) })}
        />
      </div>
      <div className="answers">
        <Button submit data-autofocus>
          {t.goLive}
        </Button>
      </div>
    </Dialog>
  );
}
