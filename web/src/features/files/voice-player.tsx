import { useMemo, useRef, useState } from "react";
import { voiceMessageStrings } from "strings/voiceMessage";
import type { Attachment } from "../../core/model/types";
import { IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { decodeWaveform, formatClock, resample } from "./waveform";
import { WaveformBars } from "./waveform-bars";

const barCount = 36;
/** One voice message plays at a time. */
let playing: HTMLAudioElement | undefined;

/** Plays a voice message. It loads the sound only then: the length and the waveform come with the message. */
export function VoicePlayer({
  file: { url, filename, waveform = "", duration_secs: length = 0 },
}: {
  file: Attachment;
}) {
  const t = useStrings(voiceMessageStrings);
  const audio = useRef<HTMLAudioElement>(null);
  const levels = useMemo(() => resample(decodeWaveform(waveform), barCount), [waveform]);
  const [state, setState] = useState<"paused" | "playing" | "failed">("paused");
  const [time, setTime] = useState(0);
  const [speed, setSpeed] = useState(1);
  const set = (change: Partial<HTMLAudioElement>) => audio.current && Object.assign(audio.current, change);
  const seek = (currentTime: number) => {
    setTime(currentTime);
    set({ currentTime });
  };
  const toggle = () => {
    if (state === "playing") return audio.current?.pause();
    playing?.pause();
    playing = audio.current ?? undefined;
    // A failure to load arrives as an event, and a quick pause is no failure.
    playing?.play().catch(() => {});
  };
  const speedUp = () => {
    const next = speed === 2 ? 1 : speed + 0.5;
    setSpeed(next);
    set({ defaultPlaybackRate: next, playbackRate: next });
  };
  if (state === "failed") {
    return (
      <a href={url} download={filename}>
        {t.unplayable}
      </a>
    );
  }
  return (
    <>
      {/* biome-ignore lint/a11y/useMediaCaption: people speak without captions */}
      <audio
        ref={audio}
        src={url}
        preload="none"
        onPlay={() => setState("playing")}
        onPause={() => setState("paused")}
        onError={() => setState("failed")}
        onTimeUpdate={(event) => setTime(event.currentTarget.currentTime)}
        onEnded={() => seek(0)}
      />
      <IconButton
        icon={state === "playing" ? "pause" : "play"}
        label={state === "playing" ? t.pause : t.play}
        onClick={toggle}
      />
      <span className="voice-position">
        <WaveformBars levels={levels} played={time / length} />
        <input
          type="range"
          min={0}
          max={length}
          step="any"
          value={time}
          aria-label={t.position}
          aria-valuetext={`${formatClock(time)} / ${formatClock(length)}`}
          onChange={(event) => seek(event.target.valueAsNumber)}
        />
      </span>
      <span className="voice-clock">{formatClock(time || Math.max(1, Math.round(length)))}</span>
      <button type="button" className="voice-speed" aria-label={t.speed(`${speed}×`)} onClick={speedUp}>
        {speed}×
      </button>
    </>
  );
}
