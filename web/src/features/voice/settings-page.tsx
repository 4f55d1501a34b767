import { useEffect, useRef, useState } from "react";
import { voiceStrings } from "strings/voice";
import { Button } from "../../ui/button";
import { Field, Select, Switch } from "../../ui/field";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Capture } from "./capture";
import { icons } from "./icons";
import { Meter, meterIntervalMs } from "./meter";
import { updateVoiceSettings, voiceSettings } from "./preferences";
import { cameraConstraints, microphoneConstraints } from "./settings";
import { Video } from "./video";

/** Device selection and tests, and push to talk. Changes also apply to a running call. */
export function VoicePage() {
  const t = useStrings(voiceStrings);
  const chosen = useValue(() => voiceSettings.get(), []);
  const sound = useDeviceTest(microphoneConstraints(chosen));
  const picture = useDeviceTest(cameraConstraints(chosen));
  const devices = useDevices(`${sound.track?.id} ${picture.track?.id}`);
  const select = (name: "microphone" | "speaker" | "camera", kind: MediaDeviceKind, error?: string) => (
    <Select
      label={t[name]}
      error={error}
      value={chosen[name]}
      onChange={(id) => updateVoiceSettings({ [name]: id })}
      options={[
        { value: "", label: t.systemDevice },
        ...devices.filter((one) => one.kind === kind).map(({ deviceId, label }) => ({ value: deviceId, label })),
      ]}
    />
  );
  return (
    <div className="sheet">
      <section>
        {select("microphone", "audioinput", sound.trouble && t.microphoneTrouble[sound.trouble])}
        <div className="start-line">
          <Button kind="plain" icon={icons.microphone} onClick={sound.toggle}>
            {sound.isOn ? t.endTest : t.testMicrophone}
          </Button>
          <Level track={sound.track} />
        </div>
      </section>
      {"setSinkId" in HTMLMediaElement.prototype && select("speaker", "audiooutput")}
      <div className="options">
        {(["noiseSuppression", "echoCancellation", "autoGainControl", "pushToTalk"] as const).map((name) => (
          <Switch
            key={name}
            label={t[name]}
            hint={t[`${name}Hint`]}
            checked={chosen[name]}
            onChange={(isOn) => updateVoiceSettings({ [name]: isOn })}
          />
        ))}
      </div>
      {chosen.pushToTalk && (
        <div className="short">
          <Field
            label={t.talkKey}
            hint={t.talkKeyHint}
            readOnly
            value={chosen.talkKey.replace(/^(Key|Digit)/, "")}
            onKeyDown={(event) => {
              // These lead out of the field.
              if (!event.code || ["Tab", "Shift", "Escape"].includes(event.key)) return;
              event.preventDefault();
              updateVoiceSettings({ talkKey: event.code });
            }}
          />
        </div>
      )}
      <section>
        {select("camera", "videoinput", picture.trouble && t.cameraTrouble[picture.trouble])}
        <Select
          label={t.cameraHeight}
          hint={t.cameraHeightHint}
          value={String(chosen.cameraHeight)}
          onChange={(height) => updateVoiceSettings({ cameraHeight: Number(height) })}
          options={["720", "360", "180"].map((value) => ({ value, label: `${value}p` }))}
        />
        <div className="start-line">
          <Button kind="plain" icon={icons.camera} onClick={picture.toggle}>
            {picture.isOn ? t.endTest : t.testCamera}
          </Button>
        </div>
        {picture.track && (
          <div className="voice-tile">
            <Video track={picture.track} isMirrored />
          </div>
        )}
      </section>
    </div>
  );
}

/** Opens a device for a test that nobody else hears or sees. */
function useDeviceTest(constraints: MediaStreamConstraints) {
  const [capture] = useState(() => new Capture());
  const [isOn, setOn] = useState(false);
  useEffect(() => capture.setConstraints(isOn ? constraints : undefined));
  useEffect(() => () => capture.setConstraints(undefined), [capture]);
  const track = useValue(() => capture.track.get(), []);
  const trouble = useValue(() => capture.error.get(), []);
  return { isOn, track, trouble, toggle: () => setOn(!isOn) };
}

function useDevices(opened: string): MediaDeviceInfo[] {
  const [devices, setDevices] = useState<MediaDeviceInfo[]>([]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a browser names devices only after one was opened
  useEffect(() => {
    const media = navigator.mediaDevices;
    if (!media) return;
    const update = async () =>
      setDevices((await media.enumerateDevices()).filter((one) => one.label && one.deviceId !== "default"));
    void update();
    media.addEventListener("devicechange", update);
    return () => media.removeEventListener("devicechange", update);
  }, [opened]);
  return devices;
}

function Level({ track }: { track: MediaStreamTrack | undefined }) {
  const element = useRef<HTMLMeterElement>(null);
  useEffect(() => {
    const bar = element.current;
    if (!track || !bar) return;
    const meter = new Meter(track);
    const timer = setInterval(() => {
      bar.value = Math.max(meter.level, bar.value - 0.08);
    }, meterIntervalMs);
    return () => {
      clearInterval(timer);
      meter.close();
      bar.value = 0;
    };
  }, [track]);
  return <meter ref={element} className="voice-level" aria-label={useStrings(voiceStrings).level} />;
}
