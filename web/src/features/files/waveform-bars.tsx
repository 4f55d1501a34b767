/** A bar for each level from 0 to 1. `played`: the share of them that is highlighted. */
export function WaveformBars({ levels, played = 0 }: { levels: readonly number[]; played?: number }) {
  return (
    <span className="waveform" aria-hidden="true">
      {levels.map((level, index) => (
        <i
          // biome-ignore lint/suspicious/noArrayIndexKey: a bar is its position
          key={index}
          className={index < played * levels.length ? "played" : undefined}
          style={{ height: `${level * 100}%` }}
        />
      ))}
    </span>
  );
}
