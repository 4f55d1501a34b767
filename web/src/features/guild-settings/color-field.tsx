import type { CSSProperties } from "react";
import { guildSettingsWords } from "words/guildSettings";
import { useWords } from "../../ui/strings";

interface ColorFieldProps {
  value: number;
  disabled?: boolean;
  onChange(color: number): void;
}

/** The colour of a role: one of a few that can be read well, or any. */
export function ColorField({ value, disabled, onChange }: ColorFieldProps) {
  const words = useWords(guildSettingsWords);
  const now = value ? `#${value.toString(16).padStart(6, "0")}` : "";
  const isOwn = now !== "" && !(now in words.colors);
  return (
    <fieldset className="field" disabled={disabled}>
      <legend>{words.color}</legend>
      <div className="swatches">
        <button
          type="button"
          className="none"
          aria-label={words.noColor}
          aria-pressed={!now}
          onClick={() => onChange(0)}
        />
        {Object.entries(words.colors).map(([color, name]) => (
          <button
            key={color}
            type="button"
            style={{ "--c": color } as CSSProperties}
            aria-label={name}
            aria-pressed={color === now}
            onClick={() => onChange(Number.parseInt(color.slice(1), 16))}
          />
        ))}
        <input
          type="color"
          aria-label={words.ownColor}
          className={isOwn ? "own chosen" : "own"}
          value={now || "#808080"}
          onChange={(event) => onChange(Number.parseInt(event.target.value.slice(1), 16))}
        />
      </div>
    </fieldset>
  );
}
