import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import { searchStrings } from "strings/search";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { isTouch, roomyScreen } from "../../ui/media";
import { currentPath, reopenOnBack } from "../../ui/router";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { panel } from "../slots/slots";
import { Field } from "./field";
import { type Origin, type Place, places } from "./request";
import { type HitPosition, Results } from "./results";

interface Asked {
  text: string;
  place: Place;
}

/** The last search, for when the panel opens again. One that is not about its origin is kept wherever that is. */
let last: Asked & { user?: string | undefined; origin?: string } = { text: "", place: "here" };

interface SearchProps {
  origin: Origin;
  /** The search and the hit to which the person returns. */
  start?: Asked & HitPosition;
  onClose(): void;
}

/** The panel with the field, its filters and the results. */
export function Search({ origin, start, onClose }: SearchProps) {
  const t = useStrings(searchStrings);
  const own = { user: client.store.me.get()?.id, origin: origin.guild ?? origin.channel };
  const isKept = last.user === own.user && (last.origin === own.origin || (last.text && last.place !== "here"));
  const [asked, setAsked] = useState({ ...(start ?? (isKept ? last : { text: "", place: places[0] })), round: 0 });
  const [text, setText] = useState(asked.text);
  const scope = { ...origin, place: asked.place };
  const [aside, field] = [useRef<HTMLElement>(null), useRef<HTMLInputElement>(null)];
  useEffect(() => {
    if (start) return;
    field.current?.focus();
    field.current?.select();
  }, [start, field]);
  const ask = (next: Asked) => {
    last = { ...next, ...own };
    setText(next.text);
    setAsked({ ...next, round: asked.round + 1 });
  };
  /** Searches anew, and keeps the focus in the panel. On a phone, the keyboard would cover the results. */
  const submit = (whole: string) => {
    ask({ text: whole, place: asked.place });
    (isTouch() ? aside : field).current?.focus();
  };

  const afterClosing = useRef<(() => void) | null>(null);
  useEffect(() => () => afterClosing.current?.(), []);
  const reveal = (hit: HitPosition, target: Origin) => {
    const reopen = (at: Origin) =>
      panel.set(<Search origin={at} start={{ text: asked.text, place: asked.place, ...hit }} onClose={onClose} />);
    if (!matchMedia(roomyScreen).matches) {
      // On a narrow screen the panel would cover the message. Somebody else may log in before Back is pressed.
      reopenOnBack(() => client.store.me.get()?.id === own.user && reopen(origin));
      onClose();
    } else if (target.guild !== origin.guild) {
      // Going to another guild closes every panel. The link may also have been opened in another tab.
      afterClosing.current = () => currentPath.get().includes(target.channel) && reopen(target);
    }
  };

  const press = (event: KeyboardEvent<HTMLElement>) => {
    if (event.key === "Escape") {
      event.stopPropagation();
      onClose();
    }
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const stops = [...event.currentTarget.querySelectorAll<HTMLElement>("form input, .search-hit > a")];
    const at = stops.indexOf(event.target as HTMLElement);
    if (!by || at < 0 || event.defaultPrevented) return;
    event.preventDefault();
    stops[at + by]?.focus();
    stops[at + by]?.closest("li")?.scrollIntoView({ block: "nearest" });
  };
  const isSearching = asked.text.trim() !== "";
  return (
    <aside ref={aside} className="panel search-panel" aria-label={t.search} tabIndex={-1} onKeyDown={press}>
      <Field
        ref={field}
        text={text}
        scope={scope}
        isSearched={isSearching && text === asked.text}
        onChange={setText}
        onSubmit={() => submit(text)}
      >
        <IconButton icon="close" label={t.close} onClick={onClose} />
      </Field>
      <PlaceChoice origin={origin} value={asked.place} onChange={(place) => ask({ text, place })} />
      {isSearching ? (
        <Results
          key={asked.round}
          text={asked.text}
          scope={scope}
          start={asked.round ? undefined : start}
          onOpen={reveal}
          onSearch={submit}
        />
      ) : (
        <p className="search-note">{t.hint}</p>
      )}
    </aside>
  );
}

function PlaceChoice({ origin, value, onChange }: { origin: Origin; value: Place; onChange(place: Place): void }) {
  const t = useStrings(searchStrings);
  // The panel stays open while the person goes to other conversations, so its own is named.
  const here = useValue(() => {
    const { guilds, channels } = client.store;
    const channel = channels.get(origin.channel);
    return origin.guild ? guilds.get(origin.guild)?.name : channel && client.store.titleOf(channel);
  }, [origin]);
  return (
    <label className="search-place">
      {t.place}
      <select value={value} onChange={(event) => onChange(event.target.value as Place)}>
        {places.map((place) => (
          <option key={place} value={place}>
            {place === "here" ? here || t.conversation : t[place]}
          </option>
        ))}
      </select>
    </label>
  );
}
