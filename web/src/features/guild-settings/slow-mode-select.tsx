import { guildSettingsStrings } from "strings/guildSettings";
import { formatDuration } from "../../core/i18n/times";
import { Select } from "../../ui/field";
import { useStrings } from "../../ui/strings";

/** In seconds. */
const choices = [0, 5, 10, 30, 60, 300, 900, 3600, 21_600];

interface SlowModeSelectProps {
  label: string;
  hint: string;
  seconds: number;
  onChange(seconds: number): void;
}

export function SlowModeSelect({ label, hint, seconds, onChange }: SlowModeSelectProps) {
  const t = useStrings(guildSettingsStrings);
  return (
    <div className="short">
      <Select
        label={label}
        hint={hint}
        value={String(seconds)}
        onChange={(chosen) => onChange(Number(chosen))}
        options={[...new Set([...choices, seconds])].map((choice) => ({
          value: String(choice),
          label: choice ? formatDuration(choice) : t.slowOff,
        }))}
      />
    </div>
  );
}
