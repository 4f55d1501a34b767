import type { CSSProperties } from "react";
import { colorStrings } from "strings/color";
import { useStrings } from "./strings";
import { hexColor } from "./tint";

interface ColorFieldProps {
  label: string;
  /** 0 is no colour. */
  value: number;
  disabled?: boolean;
  onChange(color: number): void;
}

/** A colour: one of a few that can be read well, or any. */
export function ColorField({ label, value, disabled, onChange }: ColorFieldProps) {
  const t = useStrings(colorStrings);
  const now = value ? hexColor(value) : "";
  const isOwn = now !== "" && !(now in t.colors);
  return (
    <fieldset className="field" disabled={disabled}>
      <legend>{label}</legend>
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
