import type { CSSProperties } from "react";
import { guildSettingsStrings } from "strings/guildSettings";
import { useStrings } from "../../ui/strings";
import { hexColor } from "../../ui/tint";

interface ColorFieldProps {
  value: number;
  disabled?: boolean;
  onChange(color: number): void;
}

/** The colour of a role: one of a few that can be read well, or any. */
export function ColorField({ value, disabled, onChange }: ColorFieldProps) {
  const t = useStrings(guildSettingsStrings);
  const now = value ? hexColor(value) : "";
  const isOwn = now !== "" && !(now in t.colors);
  return (
    <fieldset className="field" disabled={disabled}>
      <legend>{t.color}</legend>
      <div className="swatches">
        <button type="button" className="none" aria-label={t.noColor} aria-pressed={!now} onClick={() => onChange(0)} />
        {Object.entries(t.colors).map(([color, name]) => (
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
          aria-label={t.ownColor}
          className={isOwn ? "own chosen" : "own"}
          value={now || "#808080"}
          onChange={(event) => onChange(Number.parseInt(event.target.value.slice(1), 16))}
        />
      </div>
    </fieldset>
  );
}
