import { useEffect, useState } from "react";
import { forumStrings } from "strings/forum";
import { postStrings } from "strings/post";
import { searchStrings } from "strings/search";
import type { Channel } from "../../core/model/types";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { Menu } from "../../ui/menu";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { useCounts } from "./counts";
import { type Filter, statuses } from "./filter";
import { TagButtons } from "./tags";
import { isGallery, setGallery, type Visit } from "./visit";

const sortIcon = "M7 15V5M4 8l3-3 3 3M13 5v10M10 12l3 3 3-3";

interface ToolbarProps {
  forum: Channel;
  visit: Visit;
  filter: Filter;
  /** Undefined if the person may not post. */
  onWrite: (() => void) | undefined;
}

/** New post, and the list's order, layout and filter. Its words come from the search. */
export function Toolbar({ forum, visit, filter, onWrite }: ToolbarProps) {
  const t = useStrings(forumStrings);
  const search = useStrings(searchStrings);
  const states = useStrings(postStrings);
  const countOf = useCounts(forum.id, filter);
  const hasDraft = useValue(() => client.drafts.has(visit.forum), [visit]);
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
      {onWrite && (
        <Button className="forum-new" icon={hasDraft ? "edit" : "add"} onClick={onWrite}>
          {hasDraft ? t.continueDraft : t.newPost}
        </Button>
      )}
      <button
        type="button"
        className="forum-chip forum-sort"
        aria-label={t.sortAndView}
        aria-haspopup="menu"
        aria-expanded={menuAt !== undefined}
        onClick={(event) => setMenuAt(menuAt ? undefined : event.currentTarget)}
      >
        <Icon name={sortIcon} />
        <span>{t.sortAndView}</span>
      </button>
      <select
        className="forum-chip"
        aria-label={t.show}
        value={filter.status}
        onChange={(event) => visit.setFilter({ status: event.target.value as Filter["status"] })}
      >
        {statuses.map((status) => (
          <option key={status} value={status}>
            {status === "all" || status === "unanswered" ? t[status] : states[status]}
            {countOf(status) && ` (${countOf(status)})`}
          </option>
        ))}
      </select>
      {filter.text && (
        <button
          type="button"
          className="forum-chip forum-words"
          aria-label={search.remove(filter.text)}
          onClick={() => visit.setFilter({ text: "" })}
        >
          <Icon name="search" />
          <span dir="auto">{filter.text}</span>
          <Icon name="close" />
        </button>
      )}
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
