import { isTouch } from "./media";

interface SearchFieldProps {
  label: string;
  value: string;
  onChange(value: string): void;
}

/** A field that filters a list. Escape empties it before it closes anything. */
export function SearchField({ label, value, onChange }: SearchFieldProps) {
  return (
    <input
      type="search"
      className="search"
      aria-label={label}
      placeholder={label}
      maxLength={100}
      autoComplete="off"
      value={value}
      onChange={(event) => onChange(event.target.value)}
      onKeyDown={(event) => {
        // The keyboard covers the list.
        if (event.key === "Enter" && isTouch()) event.currentTarget.blur();
        if (event.key !== "Escape" || !value) return;
        event.preventDefault();
        onChange("");
      }}
    />
  );
}
