import { type KeyboardEvent, useId, useRef, useState } from "react";
import { pluginStrings } from "strings/plugin";
import { matcher } from "../../core/i18n/fold";
import { Icon } from "../../ui/icon";
import { Labelled, type LabelProps } from "../../ui/input";
import { Popover } from "../../ui/popover";
import { SearchField } from "../../ui/search-field";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";

export interface Option {
  value: string;
  label: string;
  detail?: string | null | undefined;
}

interface OptionsProps {
  /** May read the store. It is called only while the list is open, because a form can have hundreds of these fields. */
  options(): readonly Option[];
  /** Makes an option with the typed name, and returns its value. */
  creation:
    | { searchLabel: string; label(name: string): string; run(name: string): Promise<string | undefined> }
    | undefined;
  onPick(value: string): void;
}

/** A select whose options can be searched. */
export function SearchSelect({
  text,
  disabled,
  options,
  creation,
  onPick,
  ...field
}: LabelProps & OptionsProps & { text: string; disabled?: boolean }) {
  const [at, setAt] = useState<Element>();
  const id = useId();
  const pick = (value: string) => {
    setAt(undefined);
    onPick(value);
  };
  return (
    <div>
      <Labelled {...field}>
        {(control) => (
          <button
            {...control}
            type="button"
            role="combobox"
            className="plugin-select"
            aria-haspopup="dialog"
            aria-controls={at && id}
            aria-expanded={at !== undefined}
            aria-disabled={disabled}
            onClick={(event) => setAt(at || disabled ? undefined : event.currentTarget)}
          >
            <bdi>{text}</bdi>
            <Icon name="down" />
          </button>
        )}
      </Labelled>
      {at && (
        <Popover className="menu plugin-options" label={field.label} at={at} onClose={() => setAt(undefined)}>
          <Options id={id} options={options} creation={creation} onPick={pick} />
        </Popover>
      )}
    </div>
  );
}

/** The arrows move through the search field and its results, and Enter in the field takes the first match. */
function moveFocus(event: KeyboardEvent<HTMLElement>, hasQuery: boolean): void {
  const stops = [...event.currentTarget.querySelectorAll<HTMLElement>("input, button")];
  const index = stops.indexOf(event.target as HTMLElement);
  if (event.key === "ArrowDown") stops[(index + 1) % stops.length]?.focus();
  else if (event.key === "ArrowUp") stops.at(index - 1)?.focus();
  else if (event.key === "Enter" && index === 0 && hasQuery) stops[1]?.click();
  else return;
  event.preventDefault();
}

function Options({ id, options, creation, onPick }: OptionsProps & { id: string }) {
  const t = useStrings(pluginStrings);
  const [query, setQuery] = useState("");
  const [isCreating, setCreating] = useState(false);
  const list = useRef<HTMLUListElement>(null);
  const name = query.trim();
  const matches = matcher(name);
  const isExact = ({ label }: Option) => [name, `#${name}`].some((one) => one.toLowerCase() === label.toLowerCase());
  const found = useValue(() => options(), [options])
    .filter(({ label, detail }) => matches(label, detail))
    .sort((a, b) => Number(isExact(b)) - Number(isExact(a)));
  const offersCreation = creation && name && !found.some(isExact);
  const create = async () => {
    if (isCreating) return;
    setCreating(true);
    const value = await creation?.run(name);
    setCreating(false);
    // Once the list has closed, the form may have changed.
    if (value && list.current) onPick(value);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it handles the keys of the controls within
    <div id={id} onKeyDown={(event) => moveFocus(event, name !== "")}>
      <SearchField label={creation?.searchLabel ?? t.search} value={query} onChange={setQuery} />
      <ul ref={list}>
        {found.map(({ value, label, detail }, index) => (
          <li key={value}>
            <button type="button" tabIndex={index === 0 ? 0 : -1} onClick={() => onPick(value)}>
              <bdi>{label}</bdi>
              {detail && <small dir="auto">{detail}</small>}
            </button>
          </li>
        ))}
        {offersCreation && (
          <li>
            <button type="button" aria-disabled={isCreating} onClick={create}>
              <Icon name="add" />
              {creation.label(name)}
            </button>
          </li>
        )}
      </ul>
      {found.length === 0 && !creation && <p>{t.noResults}</p>}
    </div>
  );
}
