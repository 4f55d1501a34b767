import { useEffect, useRef, useState } from "react";
import { voiceWords } from "words/voice";
import { Button } from "../../ui/button";
import { Field, Select, Switch } from "../../ui/field";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Capture } from "./capture";
import { icons } from "./icons";
import { Meter, meterInterval } from "./meter";
import { choices, choose } from "./preferences";
import { cameraOf, microphoneOf } from "./settings";
import { Video } from "./video";

/** Devices, their tests, and how the microphone opens. Changes also reach a call that is under way. */
export function VoicePage() {
  const words = useWords(voiceWords);
  const chosen = useValue(() => choices.get(), []);
  const sound = useTrial(microphoneOf(chosen));
  const picture = useTrial(cameraOf(chosen));
  const devices = useDevices(`${sound.track?.id} ${picture.track?.id}`);
  const select = (name: "microphone" | "speaker" | "camera", kind: MediaDeviceKind, error?: string) => (
    <Select
      label={words[name]}
      error={error}
      value={chosen[name]}
      onChange={(id) => choose({ [name]: id })}
      options={[
        { value: "", label: words.systemDevice },
        ...devices.filter((one) => one.kind === kind).map(({ deviceId, label }) => ({ value: deviceId, label })),
      ]}
    />
  );
  return (
    <div className="sheet">
      <section>
        {select("microphone", "audioinput", sound.trouble && words.microphoneTrouble[sound.trouble])}
        <div className="start-line">
          <Button kind="plain" icon={icons.microphone} onClick={sound.toggle}>
            {sound.isOn ? words.endTest : words.testMicrophone}
          </Button>
          <Level track={sound.track} />
        </div>
      </section>
      {"setSinkId" in HTMLMediaElement.prototype && select("speaker", "audiooutput")}
      <div className="options">
        {(["noiseSuppression", "echoCancellation", "autoGainControl", "pushToTalk"] as const).map((name) => (
          <Switch
            key={name}
            label={words[name]}
            hint={words[`${name}Hint`]}
            checked={chosen[name]}
            onChange={(isOn) => choose({ [name]: isOn })}
          />
        ))}
      </div>
      {chosen.pushToTalk && (
        <div className="short">
          <Field
            label={words.talkKey}
            hint={words.talkKeyHint}
            readOnly
            value={chosen.talkKey.replace(/^(Key|Digit)/, "")}
            onKeyDown={(event) => {
              // These lead out of the field.
              if (!event.code || ["Tab", "Shift", "Escape"].includes(event.key)) return;
              event.preventDefault();
              choose({ talkKey: event.code });
            }}
          />
        </div>
      )}
      <section>
        {select("camera", "videoinput", picture.trouble && words.cameraTrouble[picture.trouble])}
        <Select
          label={words.cameraHeight}
          hint={words.cameraHeightHint}
          value={String(chosen.cameraHeight)}
          onChange={(height) => choose({ cameraHeight: Number(height) })}
          options={["720", "360", "180"].map((value) => ({ value, label: `${value}p` }))}
        />
        <div className="start-line">
          <Button kind="plain" icon={icons.camera} onClick={picture.toggle}>
            {picture.isOn ? words.endTest : words.testCamera}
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
function useTrial(constraints: MediaStreamConstraints) {
  const [capture] = useState(() => new Capture());
  const [isOn, setOn] = useState(false);
  useEffect(() => capture.want(isOn ? constraints : undefined));
  useEffect(() => () => capture.want(undefined), [capture]);
  const track = useValue(() => capture.track.get(), []);
  const trouble = useValue(() => capture.trouble.get(), []);
  return { isOn, track, trouble, toggle: () => setOn(!isOn) };
}

function useDevices(opened: string): MediaDeviceInfo[] {
  const [devices, setDevices] = useState<MediaDeviceInfo[]>([]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a browser names devices only after one was opened
  useEffect(() => {
    const media = navigator.mediaDevices;
    if (!media) return;
    const look = async () =>
      setDevices((await media.enumerateDevices()).filter((one) => one.label && one.deviceId !== "default"));
    void look();
    media.addEventListener("devicechange", look);
    return () => media.removeEventListener("devicechange", look);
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
    }, meterInterval);
    return () => {
      clearInterval(timer);
      meter.close();
      bar.value = 0;
    };
  }, [track]);
  return <meter ref={element} className="voice-level" aria-label={useWords(voiceWords).level} />;
}
