import { useEffect, useRef, useState } from "react";
import { voiceMessageStrings } from "strings/voiceMessage";
import { getStrings } from "../../core/i18n/strings";
import type { Id } from "../../core/model/types";
import { sendAlone } from "../../core/outbox/send-alone";
import { holdWakeLock } from "../../core/page/wake-lock";
import { client } from "../../core/start";
import { useCloseOnBack } from "../../ui/back";
import { IconButton } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { useStrings } from "../../ui/strings";
import { toast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { formatClock } from "../files/waveform";
import { WaveformBars } from "../files/waveform-bars";
import { captureError, openDevice } from "./capture";
import { voiceSettings } from "./preferences";
import { Recorder } from "./recorder";
import { microphoneConstraints } from "./settings";

const barCount = 120;
/** Anything shorter is a double press. */
const minSeconds = 0.3;

interface RecordBarProps {
  channel: Id;
  onSent(): void;
  /** Must not change between renders. */
  onClose(): void;
}

/** Takes the composer's place, and records from its first moment. Enter sends, and Escape cancels. */
export function RecordBar({ channel, onSent, onClose }: RecordBarProps) {
  const t = useStrings(voiceMessageStrings);
  const [recorder, setRecorder] = useState<Recorder>();
  const progress = useValue(() => recorder?.progress.get(), [recorder]);
  const sendButton = useRef<HTMLButtonElement>(null);
  const isDecided = useRef(false);
  useEffect(() => {
    sendButton.current?.focus();
    const speaker = client.store.me.get()?.id;
    const starting = startRecorder();
    void starting.then((started) => (started ? setRecorder(started) : onClose()));
    return () => {
      void starting.then(async (started) => {
        const made = await started?.stop();
        if (!made || isDecided.current || made.recording.duration_secs < minSeconds) return;
        // After a log-out the drafts are the next person's.
        if (client.store.me.get()?.id !== speaker) return;
        // Back or leaving the channel loses nothing: the sound waits in the draft.
        const draft = client.drafts.get(channel);
        client.drafts.set(channel, { ...draft, files: [...draft.files, made] });
      });
    };
  }, [channel, onClose]);
  const close = () => {
    isDecided.current = true;
    onClose();
  };
  const send = async () => {
    if (!recorder || recorder.progress.get().seconds < minSeconds) return;
    close();
    sendAlone(channel, { files: [await recorder.stop()] });
    onSent();
  };
  useCloseOnBack(onClose);
  useEffect(holdWakeLock, []);
  const recent = progress?.levels.slice(-barCount) ?? [];
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for fields
    <div
      className={progress && !progress.hasEnded ? "record-bar live" : "record-bar"}
      role="group"
      aria-label={t.recording}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.preventDefault();
        event.stopPropagation();
        close();
      }}
    >
      <IconButton icon="delete" label={t.cancel} shortcut="Esc" onClick={close} />
      <span className="voice-clock" role="timer">
        {formatClock(progress?.seconds ?? 0)}
      </span>
      <output className={progress && !progress.hasEnded ? "hidden" : undefined}>
        {progress ? (progress.hasEnded ? t.ended : t.recording) : t.starting}
      </output>
      <WaveformBars levels={recent} played={1} />
      <button ref={sendButton} type="button" className="send" aria-label={t.send} onClick={send}>
        <Icon name="send" />
      </button>
    </div>
  );
}

/** Says why, and returns undefined, if the microphone does not start. */
async function startRecorder(): Promise<Recorder | undefined> {
  let microphone: MediaStream | undefined;
  try {
    microphone = await openDevice(microphoneConstraints(voiceSettings.get()));
    return new Recorder(microphone);
  } catch (error) {
    for (const track of microphone?.getTracks() ?? []) track.stop();
    toast(getStrings(voiceMessageStrings).trouble[captureError(error)]);
    return undefined;
  }
}
