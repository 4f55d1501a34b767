import { useEffect, useRef, useState } from "react";
import { searchStrings } from "strings/search";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { useQuery } from "../../ui/query";
import { useStrings } from "../../ui/strings";
import { choicesOf, type Scope } from "./choices";
import { filters, termsOf } from "./query";
import { Results } from "./results";

/** The last search, for when the panel opens again. On a phone it closes for every hit. */
let last = { place: "", text: "" };

/** The panel with the field, its filters and the results. */
export function Search({ scope, onClose }: { scope: Scope; onClose(): void }) {
  const t = useStrings(searchStrings);
  const place = `${client.store.me.get()?.id}/${scope.guild ?? scope.channel}`;
  const [text, setText] = useState(last.place === place ? last.text : "");
  const [asked, setAsked] = useState({ text, round: 0 });
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);
  const complete = (whole: string) => {
    setText(whole);
    field.current?.focus();
  };
  return (
    <aside
      className="panel search-panel"
      aria-label={t.search}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.stopPropagation();
        onClose();
      }}
    >
      <form
        onSubmit={(event) => {
          event.preventDefault();
          last = { place, text };
          setAsked({ text, round: asked.round + 1 });
        }}
      >
        <input
          ref={field}
          type="search"
          dir="auto"
          maxLength={1024}
          aria-label={t.search}
          placeholder={t.search}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <IconButton icon="close" label={t.close} onClick={onClose} />
      </form>
      <Completions text={text} scope={scope} onChoose={complete} />
      {asked.text.trim() ? (
        <Results key={asked.round} text={asked.text} scope={scope} onClose={onClose} />
      ) : (
        <p className="search-note">{t.hint}</p>
      )}
    </aside>
  );
}

/** The values of the filter that is being typed, or else the filters. */
function Completions({ text, scope, onChoose }: { text: string; scope: Scope; onChoose(text: string): void }) {
  const t = useStrings(searchStrings);
  const typed = termsOf(text).find(({ filter, end }) => filter && end === text.length);
  const { data = [] } = useQuery(`search/${scope.guild ?? scope.channel}/${typed?.filter}:${typed?.value}`, () =>
    choicesOf(typed?.filter, typed?.value ?? "", scope),
  );
  const offers =
    typed && data.length > 0
      ? data.slice(0, 8).map(({ id, name, shown = name }) => ({
          id,
          label: shown === name ? name : `${shown} (${name})`,
          whole: `${text.slice(0, typed.start)}${typed.filter}:${/\s/.test(name) ? `"${name}"` : name} `,
        }))
      : filters
          .filter((filter) => scope.guild || filter !== "in")
          .map((id) => ({ id, label: `${id}:`, whole: `${text.trim()} ${id}:`.trim() }));
  return (
    <ul className="search-filters" aria-label={t.filters}>
      {offers.map(({ id, label, whole }) => (
        <li key={id}>
          <button type="button" dir="auto" onClick={() => onChoose(whole)}>
            {label}
          </button>
        </li>
      ))}
    </ul>
  );
}
