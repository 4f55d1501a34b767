import { type KeyboardEvent, useEffect, useState } from "react";
import { forumStrings } from "strings/forum";
import { forumLimits } from "../../core/model/forum";
import type { Channel } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { Menu } from "../../ui/menu";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { type Filter, statuses } from "./filter";
import { TagButtons } from "./tags";
import { isGallery, setGallery, type Visit } from "./visit";

/** Searches count against a strict rate limit, so they wait for a pause in typing. */
export const typingPauseMs = 500;

const sortIcon = "M7 15V5M4 8l3-3 3 3M13 5v10M10 12l3 3 3-3";

/** The search field, whose text becomes the title of a new post. Without `onWrite` the person may not post. */
export function SearchBar({ visit, onWrite }: { visit: Visit; onWrite: ((title: string) => void) | undefined }) {
  const t = useStrings(forumStrings);
  const searched = useValue(() => visit.list.get().filter.text, [visit]);
  const hasDraft = useValue(() => client.drafts.has(visit.forum), [visit]);
  const [text, setText] = useState(searched);
  useEffect(() => setText((typed) => (typed.trim() === searched ? typed : searched)), [searched]);
  useEffect(() => {
    const timer = setTimeout(() => visit.setFilter({ text: text.trim() }), text ? typingPauseMs : 0);
    return () => clearTimeout(timer);
  }, [visit, text]);
  const key = (event: KeyboardEvent) => {
    if (event.key === "Enter" && event.shiftKey) onWrite?.(text.trim());
    else if (event.key === "Enter") visit.setFilter({ text: text.trim() });
    else if (event.key === "Escape" && text) setText("");
    else return;
    event.preventDefault();
  };
  return (
    <div className="forum-search">
      <label>
        <Icon name="search" />
        <input
          type="search"
          dir="auto"
          aria-label={t.search}
          placeholder={onWrite ? t.searchOrCreate : t.search}
          maxLength={forumLimits.title}
          value={text}
          onChange={(event) => setText(event.target.value)}
          onKeyDown={key}
        />
      </label>
      {onWrite && (
        <Button className="forum-new" icon={hasDraft ? "edit" : "add"} onClick={() => onWrite(text.trim())}>
          {hasDraft ? t.continueDraft : t.newPost}
        </Button>
      )}
    </div>
  );
}

/** Order, layout, status and tags. */
export function Filters({ forum, visit, filter }: { forum: Channel; visit: Visit; filter: Filter }) {
  const t = useStrings(forumStrings);
  const gallery = useValue(() => isGallery(forum), [forum]);
  const [menuAt, setMenuAt] = useState<Element>();
  const { available_tags: tags = [] } = forum;
  const { byCreation, matchAll } = filter;
  // A tag that was deleted has no button left to turn it off.
  useEffect(
    () => visit.setFilter({ tags: filter.tags.filter((id) => forum.available_tags?.some((tag) => tag.id === id)) }),
    [visit, filter, forum],
  );
  return (
    <div className="forum-filters">
      <button
        type="button"
        className="forum-chip"
        aria-haspopup="menu"
        aria-expanded={menuAt !== undefined}
        onClick={(event) => setMenuAt(menuAt ? undefined : event.currentTarget)}
      >
        <Icon name={sortIcon} />
        {t.sortAndView}
      </button>
      <select
        className="forum-chip"
        aria-label={t.show}
        value={filter.status}
        onChange={(event) => visit.setFilter({ status: event.target.value as Filter["status"] })}
      >
        {statuses.map((status) => (
          <option key={status} value={status}>
            {t[status]}
          </option>
        ))}
      </select>
      {tags.length > 0 && (
        <fieldset className="forum-chips" aria-label={t.filterByTag}>
          <TagButtons
            forum={forum}
            tags={tags}
            chosen={filter.tags}
            onChange={(ids) => visit.setFilter({ tags: ids })}
          />
        </fieldset>
      )}
      {menuAt && (
        <Menu
          label={t.sortAndView}
          at={menuAt}
          onClose={() => setMenuAt(undefined)}
          items={[
            { label: t.activity, checked: !byCreation, run: () => visit.setFilter({ byCreation: false }) },
            { label: t.creation, checked: byCreation, run: () => visit.setFilter({ byCreation: true }) },
            "separator",
            { label: t.list, checked: !gallery, run: () => setGallery(forum.id, false) },
            { label: t.gallery, checked: gallery, run: () => setGallery(forum.id, true) },
            "separator",
            tags.length > 1 && {
              label: t.matchAll,
              checked: matchAll,
              run: () => visit.setFilter({ matchAll: !matchAll }),
            },
          ]}
        />
      )}
    </div>
  );
}
