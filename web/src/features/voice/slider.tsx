interface VolumeSliderProps {
  label: string;
  /** 1 is 100 %. */
  value: number;
  max?: number;
  onChange(value: number): void;
}

export function VolumeSlider({ label, value, max = 1, onChange }: VolumeSliderProps) {
  const percent = Math.round(value * 100);
  return (
    <label className="voice-volume">
      {label}
      <small aria-hidden="true">{percent} %</small>
      <input
        type="range"
        step={5}
        max={max * 100}
        value={percent}
        aria-valuetext={`${percent} %`}
        onChange={({ target }) => onChange(target.valueAsNumber / 100)}
      />
    </label>
  );
}
