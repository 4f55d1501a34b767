import { Select } from "../../../ui/field";
import { useWords } from "../../../ui/words";
import { safetyWords } from "./words";

interface DurationProps {
  label: string;
  hint?: string;
  seconds: number;
  choices: readonly number[];
  onChange(seconds: number): void;
}

/** Off, or a length of time. A value that a bot has set is offered too. */
export function DurationSelect({ seconds, choices, onChange, ...around }: DurationProps) {
  const words = useWords(safetyWords);
  const say = (length: number) => {
    if (length === 0) return words.off;
    if (length % 86_400 === 0) return words.days(length / 86_400);
    if (length % 3600 === 0) return words.hours(length / 3600);
    return length % 60 === 0 ? words.minutes(length / 60) : words.seconds(length);
  };
  const options = [...new Set([0, ...choices, seconds])].map((one) => ({ value: String(one), label: say(one) }));
  return <Select {...around} value={String(seconds)} options={options} onChange={(value) => onChange(Number(value))} />;
}
