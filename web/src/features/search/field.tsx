import { type KeyboardEvent, type ReactNode, type RefObject, useId, useState } from "react";
import { searchStrings } from "strings/search";
import { useDebounced } from "../../ui/debounced";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { choicesOf, maxChoices } from "./choices";
import { filters, termsOf } from "./query";
import type { Scope } from "./request";

interface Offer {
  label: string;
  /** The field's text after choosing it. */
  whole: string;
}

/** The values of the filter that is being typed, or else the filters. */
function useOffers(text: string, scope: Scope, isSearched: boolean): Offer[] {
  const typed = isSearched ? undefined : termsOf(text).find(({ filter, end }) => filter && end === text.length);
  const key = useDebounced(typed ? `${typed.filter}:${typed.value}` : "");
  const [asked] = termsOf(key.replace(":", ':"'));
  const { data = [] } = useQuery(`search/${scope.place}/${scope.guild ?? scope.channel}/${key}`, () =>
    choicesOf(asked?.filter, asked?.value ?? "", scope),
  );
  if (!typed || typed.filter !== asked?.filter || data.length === 0) {
    return filters
      .filter((filter) => scope.guild || scope.place !== "here" || filter !== "in")
      .map((filter) => ({ label: `${filter}:`, whole: `${text.trim()} ${filter}:`.trim() }));
  }
  const opening = `${text.slice(0, typed.start)}${typed.isNegated ? "-" : ""}${typed.filter}:`;
  const offers = data.map(({ name, shown = name }) => ({
    label: shown === name ? name : `${shown} (${name})`,
    whole: `${opening}${/\s/.test(name) ? `"${name}"` : name} `,
  }));
  return [...new Map(offers.map((offer) => [offer.label, offer])).values()].slice(0, maxChoices);
}

interface FieldProps {
  ref: RefObject<HTMLInputElement>;
  text: string;
  scope: Scope;
  /** The results are those of this text. The down arrow then leads to them, and not to the suggestions. */
  isSearched: boolean;
  onChange(text: string): void;
  onSubmit(): void;
  /** What stands beside the field. */
  children: ReactNode;
}

/** The search field with its suggestions, which the arrow keys choose while the focus stays in the field. */
export function Field({ ref, text, scope, isSearched, onChange, onSubmit, children }: FieldProps) {
  const t = useStrings(searchStrings);
  const id = useId();
  const offers = useOffers(text, scope, isSearched);
  const [label, setLabel] = useState<string>();
  const marked = offers.findIndex((offer) => offer.label === label);
  const change = (whole: string) => {
    setLabel(undefined);
    onChange(whole);
    ref.current?.focus();
  };
  const press = (event: KeyboardEvent) => {
    const offer = offers[marked];
    if (event.key === "Enter" && offer) change(offer.whole);
    else if (isSearched) return;
    else if (event.key === "ArrowDown") setLabel(offers[marked + 1]?.label);
    else if (event.key === "ArrowUp") setLabel(offers[(offer ? marked : offers.length) - 1]?.label);
    else return;
    event.preventDefault();
  };
  return (
    <>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          onSubmit();
        }}
      >
        <input
          ref={ref}
          type="search"
          dir="auto"
          maxLength={1024}
          autoComplete="off"
          aria-label={t.search}
          aria-controls={id}
          aria-autocomplete="list"
          aria-activedescendant={marked < 0 ? undefined : id + marked}
          placeholder={t.search}
          value={text}
          onKeyDown={press}
          onChange={(event) => change(event.target.value)}
        />
        {children}
      </form>
      <div
        className={isSearched ? "search-filters searched" : "search-filters"}
        role="listbox"
        id={id}
        aria-label={t.filters}
        tabIndex={-1}
      >
        {offers.map((offer, index) => (
          <button
            key={offer.label}
            type="button"
            role="option"
            id={id + index}
            aria-selected={index === marked}
            tabIndex={-1}
            dir="auto"
            onClick={() => change(offer.whole)}
          >
            {offer.label}
          </button>
        ))}
      </div>
    </>
  );
}
