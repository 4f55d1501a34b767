import { useEffect, useRef, useState } from "react";
import { searchStrings } from "strings/search";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { isTouch, roomyScreen } from "../../ui/media";
import { useQuery } from "../../ui/query";
import { reopenOnBack } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { panel } from "../slots/slots";
import { choicesOf, type Scope } from "./choices";
import { filters, termsOf } from "./query";
import { type HitPosition, Results } from "./results";

/** The last search, for when the panel opens again. On a phone it closes for every hit. */
let last = { place: "", text: "" };

/** The panel with the field, its filters and the results. */
export function Search({ scope, start, onClose }: { scope: Scope; start?: HitPosition; onClose(): void }) {
  const t = useStrings(searchStrings);
  const place = `${client.store.me.get()?.id}/${scope.guild ?? scope.channel}`;
  const [text, setText] = useState(last.place === place ? last.text : "");
  const [asked, setAsked] = useState({ text, round: 0 });
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (start) return;
    field.current?.focus();
    field.current?.select();
  }, [start]);
  const reveal = (hit: HitPosition) => {
    // On a narrow screen the panel would cover the message.
    if (matchMedia(roomyScreen).matches) return;
    reopenOnBack(() => {
      last = { place, text: asked.text };
      panel.set(<Search scope={scope} start={hit} onClose={onClose} />);
    });
    onClose();
  };
  const complete = (whole: string) => {
    setText(whole);
    field.current?.focus();
  };
  return (
    <aside
      className="panel search-panel"
      aria-label={t.search}
      tabIndex={-1}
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
          // The keyboard would cover the results.
          if (isTouch()) event.currentTarget.parentElement?.focus();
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
        <Results
          key={asked.round}
          text={asked.text}
          scope={scope}
          start={asked.round ? undefined : start}
          onOpen={reveal}
        />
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
