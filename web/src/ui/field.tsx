import type { InputHTMLAttributes, ReactNode, Ref, SelectHTMLAttributes, TextareaHTMLAttributes } from "react";
import { useId, useState } from "react";
import { uiStrings } from "strings/ui";
import { IconButton } from "./button";
import { useStrings } from "./strings";

interface LabelProps {
  label: string;
  /** A hint that helps to fill in the field. */
  hint?: ReactNode;
  /** The error message, which also says how to fix the value. It takes the place of the hint. */
  error?: string | undefined;
}

interface LabelledProps extends LabelProps {
  children: (control: {
    id: string;
    "aria-describedby": string | undefined;
    "aria-invalid": true | undefined;
  }) => ReactNode;
}

function Labelled({ label, hint, error, children }: LabelledProps) {
  const id = useId();
  const note = error ?? hint;
  return (
    <div className={error ? "field bad" : "field"}>
      <label htmlFor={id}>{label}</label>
      {children({ id, "aria-describedby": note ? `${id}note` : undefined, "aria-invalid": error ? true : undefined })}
      {note && (
        <small id={`${id}note`} role={error ? "alert" : undefined}>
          {note}
        </small>
      )}
    </div>
  );
}

type FieldProps = LabelProps &
  Omit<InputHTMLAttributes<HTMLInputElement>, "onChange"> & {
    onChange?: (value: string) => void;
    ref?: Ref<HTMLInputElement>;
  };

/** A line of text with its label. A password can be looked at. */
export function Field({ label, hint, error, onChange, type, ...input }: FieldProps) {
  const [open, setOpen] = useState(false);
  const t = useStrings(uiStrings);
  const change = (value: string) => onChange?.(value);
  return (
    <Labelled label={label} hint={hint} error={error}>
      {(control) =>
        type === "password" ? (
          <span className="beside">
            <input
              {...input}
              {...control}
              type={open ? "text" : "password"}
              onChange={(event) => change(event.target.value)}
            />
            <IconButton icon="eye" label={open ? t.hide : t.show} aria-pressed={open} onClick={() => setOpen(!open)} />
          </span>
        ) : (
          <input {...input} {...control} type={type} onChange={(event) => change(event.target.value)} />
        )
      }
    </Labelled>
  );
}

type TextProps = LabelProps &
  Omit<TextareaHTMLAttributes<HTMLTextAreaElement>, "onChange"> & { onChange?: (value: string) => void };

/** Several lines of text. */
export function TextField({ label, hint, error, onChange, ...input }: TextProps) {
  return (
    <Labelled label={label} hint={hint} error={error}>
      {(control) => <textarea rows={3} {...input} {...control} onChange={(event) => onChange?.(event.target.value)} />}
    </Labelled>
  );
}

type SelectProps<V extends string> = LabelProps &
  Omit<SelectHTMLAttributes<HTMLSelectElement>, "onChange" | "value"> & {
    value: V;
    options: readonly { value: V; label: string }[];
    onChange(value: V): void;
  };

/** One of a few, folded away. */
export function Select<V extends string>({ label, hint, error, options, onChange, ...input }: SelectProps<V>) {
  return (
    <Labelled label={label} hint={hint} error={error}>
      {(control) => (
        <select
          {...input}
          {...control}
          onChange={(event) => {
            const chosen = options.find((option) => option.value === event.target.value);
            if (chosen) onChange(chosen.value);
          }}
        >
          {options.map((option) => (
            <option key={option.value} value={option.value}>
              {option.label}
            </option>
          ))}
        </select>
      )}
    </Labelled>
  );
}

interface SwitchProps {
  label: string;
  hint?: ReactNode;
  checked: boolean;
  disabled?: boolean;
  onChange(checked: boolean): void;
}

/** Something that is on or off, with what it means. Stands in an element of class `options`. */
export function Switch({ label, hint, checked, disabled, onChange }: SwitchProps) {
  const id = useId();
  return (
    <label className="option">
      <span>
        <b id={id}>{label}</b>
        {hint && <small id={`${id}note`}>{hint}</small>}
      </span>
      <input
        type="checkbox"
        role="switch"
        className="switch"
        checked={checked}
        aria-checked={checked}
        disabled={disabled}
        aria-labelledby={id}
        aria-describedby={hint ? `${id}note` : undefined}
        onChange={(event) => onChange(event.target.checked)}
      />
    </label>
  );
}

interface RadioGroupProps<V extends string> {
  label: string;
  value: V;
  options: readonly { value: V; label: string; hint?: string }[];
  onChange(value: V): void;
}

export function RadioGroup<V extends string>({ label, value, options, onChange }: RadioGroupProps<V>) {
  const name = useId();
  return (
    <fieldset className="field">
      <legend>{label}</legend>
      <div className="options">
        {options.map((option) => (
          <label className="option" key={option.value}>
            <span>
              <b>{option.label}</b>
              {option.hint && <small>{option.hint}</small>}
            </span>
            <input
              type="radio"
              className="choice"
              name={name}
              checked={option.value === value}
              onChange={() => onChange(option.value)}
            />
          </label>
        ))}
      </div>
    </fieldset>
  );
}
