import type { KeyboardEvent, ReactNode, RefObject } from "react";
import { searchStrings } from "strings/search";
import { useDebounced } from "../../ui/debounced";
import { Form } from "../../ui/form";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { useSuggestions } from "../../ui/suggestions";
import { choicesQuery, maxChoices } from "./choices";
import { filters, termsOf } from "./query";
import type { Scope } from "./request";

interface Offer {
  label: string;
  /** The field's text after choosing it. */
  whole: string;
}

/** The values of the filter that is being typed, or else the filters. Results leave no room for either. */
function useOffers(text: string, scope: Scope, isSearched: boolean): Offer[] {
  const typed = isSearched ? undefined : termsOf(text).find(({ filter, end }) => filter && end === text.length);
  const key = useDebounced(typed ? `${typed.filter}:${typed.value}` : "");
  const [asked] = termsOf(key.replace(":", ':"'));
  const { data = [] } = useQuery(choicesQuery(scope, asked?.filter, asked?.value ?? ""));
  if (isSearched) return [];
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
  const offers = useOffers(text, scope, isSearched);
  const change = (whole: string) => {
    onChange(whole);
    ref.current?.focus();
  };
  const list = useSuggestions({
    field: ref,
    label: t.filters,
    items: offers,
    keyOf: ({ label }) => label,
    query: text,
    isOptional: true,
    onChoose: ({ whole }) => change(whole),
  });
  const press = (event: KeyboardEvent) => {
    if (event.key === "Enter" && list.marked) list.choose(list.marked);
    else if (!list.move(event)) return;
    event.preventDefault();
  };
  return (
    <>
      <Form onSubmit={() => onSubmit()}>
        <input
          ref={ref}
          type="search"
          dir="auto"
          maxLength={1024}
          autoComplete="off"
          aria-label={t.search}
          aria-autocomplete="list"
          placeholder={t.search}
          value={text}
          onKeyDown={press}
          onChange={(event) => change(event.target.value)}
        />
        {children}
      </Form>
      {offers.length > 0 && (
        <div className="search-filters" {...list.listProps} tabIndex={-1}>
          {offers.map((offer, index) => (
            <button key={offer.label} type="button" {...list.optionProps(index)} tabIndex={-1} dir="auto">
              {offer.label}
            </button>
          ))}
        </div>
      )}
    </>
  );
}
