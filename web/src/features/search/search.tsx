import { type KeyboardEvent, useCallback, useEffect, useRef, useState } from "react";
import { searchStrings } from "strings/search";
import { emit } from "../../core/event-bus";
import { client } from "../../core/start";
import { IconButton } from "../../ui/button";
import { typingPauseMs } from "../../ui/debounced";
import { isTouch, roomyScreen } from "../../ui/media";
import { currentPath, reopenOnBack } from "../../ui/router";
import { isShortcut } from "../../ui/shortcuts";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { panel } from "../slots/slots";
import { Field } from "./field";
import { wordsOf } from "./query";
import { type Origin, type Place, places, type Scope } from "./request";
import { type HitPosition, Results } from "./results";

interface Asked {
  text: string;
  place: Place | "forum";
}

/** The last search, for when the panel opens again. One that is not about its origin is kept wherever that is. */
let last: Asked & { user?: string | undefined; origin?: string; forum?: string | undefined } = {
  text: "",
  place: "here",
};

interface SearchProps {
  origin: Origin;
  /** The search and the hit to which the person returns. */
  start?: Asked & HitPosition;
  onClose(): void;
}

/** The panel with the field, its filters and the results. */
export function Search({ origin, start, onClose }: SearchProps) {
  const t = useStrings(searchStrings);
  const { forum } = origin;
  const own = { user: client.store.me.get()?.id, origin: origin.guild ?? origin.channel, forum };
  const isAtPosts = forum === origin.channel;
  const isKept =
    last.user === own.user &&
    (last.origin === own.origin || (last.text && last.place !== "here")) &&
    // A forum's list starts with its own search, which no other place takes over.
    (last.forum === forum || (!isAtPosts && last.place !== "forum"));
  const fresh: Asked = { text: "", place: isAtPosts ? "forum" : "here" };
  const [asked, setAsked] = useState({ ...(start ?? (isKept ? last : fresh)), round: 0 });
  const [text, setText] = useState(asked.text);
  const scope: Scope =
    asked.place === "forum" ? { ...origin, place: "here" } : { ...origin, forum: undefined, place: asked.place };
  const words = scope.forum ? wordsOf(text) : "";
  const narrowPosts = useCallback(
    (write = false) => forum && emit("POSTS_SEARCHED", { channel_id: forum, words, write }),
    [forum, words],
  );
  useEffect(() => {
    const timer = setTimeout(narrowPosts, words ? typingPauseMs : 0);
    return () => clearTimeout(timer);
  }, [narrowPosts, words]);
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
    if (isAtPosts && scope.forum && event.target === field.current && isShortcut(event, "write")) {
      event.preventDefault();
      onClose();
      narrowPosts(true);
    }
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const stops = [
      ...event.currentTarget.querySelectorAll<HTMLElement>(
        "form input, .search-hit > a, .search-hit button.post-action",
      ),
    ];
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
        onSubmit={() => {
          narrowPosts();
          submit(text);
        }}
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

interface PlaceChoiceProps {
  origin: Origin;
  value: Asked["place"];
  onChange(place: Asked["place"]): void;
}

function PlaceChoice({ origin, value, onChange }: PlaceChoiceProps) {
  const t = useStrings(searchStrings);
  // The panel stays open while the person goes to other conversations, so its own is named.
  const here = useValue(() => {
    const { guilds, channels } = client.store;
    const channel = channels.get(origin.channel);
    return origin.guild ? guilds.get(origin.guild)?.name : channel && client.store.titleOf(channel);
  }, [origin]);
  const forum = useValue(() => client.store.channels.get(origin.forum ?? "")?.name, [origin]);
  return (
    <label className="search-place">
      {t.place}
      <select value={value} onChange={(event) => onChange(event.target.value as Asked["place"])}>
        {origin.forum && <option value="forum">#{forum}</option>}
        {places.map((place) => (
          <option key={place} value={place}>
            {place === "here" ? here || t.conversation : t[place]}
          </option>
        ))}
      </select>
    </label>
  );
}
