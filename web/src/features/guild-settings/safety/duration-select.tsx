import { safetyStrings } from "strings/safety";
import { formatDuration } from "../../../core/i18n/times";
import { Select } from "../../../ui/field";
import { useStrings } from "../../../ui/strings";

interface DurationProps {
  label: string;
  hint?: string;
  seconds: number;
  choices: readonly number[];
  onChange(seconds: number): void;
}

/** Off, or a length of time. A value that a bot has set is offered too. */
export function DurationSelect({ seconds, choices, onChange, ...around }: DurationProps) {
  const t = useStrings(safetyStrings);
  const say = (length: number) => (length === 0 ? t.off : formatDuration(length));
  const options = [...new Set([0, ...choices, seconds])].map((one) => ({ value: String(one), label: say(one) }));
  return <Select {...around} value={String(seconds)} options={options} onChange={(value) => onChange(Number(value))} />;
}
