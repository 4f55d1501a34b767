import { encoderStrings } from "strings/encoder";
import { voiceStrings } from "strings/voice";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { openDialog } from "../../ui/dialog-host";
import { RadioGroup, Select, Switch } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { openEncoderDialog } from "./encoder-dialog";
import { icons } from "./icons";
import { applyStreamQuality, screen, shareScreen } from "./local-media";
import { updateVoiceSettings, voiceSettings } from "./preferences";
import { type StreamQuality, streamPresets } from "./stream";

export function openShareDialog(): void {
  openDialog((close) => <ShareDialog onClose={close} />);
}

/** A stream's quality, before it starts or while it runs. The browser's own picker chooses the source. */
function ShareDialog({ onClose }: { onClose(): void }) {
  const t = useStrings(voiceStrings);
  const withOBS = useStrings(encoderStrings).title;
  const chosen = useValue(() => voiceSettings.get(), []);
  const isLive = useValue(() => Boolean(screen.get()), []);
  const change = (quality: Partial<StreamQuality>) => {
    updateVoiceSettings(quality);
    void tryOrToast(t.notDone, applyStreamQuality);
  };
  const start = () => {
    onClose();
    void shareScreen();
  };
  const chooseOBS = () => {
    onClose();
    openEncoderDialog();
  };
  return (
    <Dialog title={isLive ? t.streamSettings : t.share} onClose={onClose} onSubmit={isLive ? onClose : start}>
      <RadioGroup
        label={t.streamQuality}
        value={chosen.streamMode === "text" ? "text" : "motion"}
        options={(["motion", "text"] as const).map((value) => ({ value, ...t.streamModes[value] }))}
        onChange={(mode) => change(streamPresets[mode])}
      />
      <div className="voice-pair">
        <Select
          label={t.resolution}
          value={String(chosen.streamHeight)}
          options={["720", "1080"].map((value) => ({ value, label: `${value}p` }))}
          onChange={(height) => change({ streamHeight: Number(height) })}
        />
        <Select
          label={t.frameRate}
          value={String(chosen.streamFrameRate)}
          options={["15", "30", "60"].map((value) => ({ value, label: `${value} FPS` }))}
          onChange={(rate) => change({ streamFrameRate: Number(rate) })}
        />
      </div>
      <Switch
        label={t.hidePreview}
        hint={t.hidePreviewHint}
        checked={chosen.hideStreamPreview}
        onChange={(hideStreamPreview) => updateVoiceSettings({ hideStreamPreview })}
      />
      <div className="answers">
        {isLive ? (
          <Button kind="plain" icon="screen" onClick={start}>
            {t.changeSource}
          </Button>
        ) : (
          <Button kind="plain" icon={icons.encoder} onClick={chooseOBS}>
            {withOBS}
          </Button>
        )}
        <Button submit data-autofocus>
          {isLive ? t.done : t.goLive}
        </Button>
      </div>
    </Dialog>
  );
}
