import { type ReactNode, useEffect, useRef, useState } from "react";
import { uiStrings } from "strings/ui";
import { matcher } from "../core/i18n/fold";
import { Boundary } from "./boundary";
import { IconButton } from "./button";
import { HelpButton, type HelpPath } from "./help";
import { Icon, type IconName } from "./icon";
import { Link } from "./link";
import { useMediaQuery, wideScreen } from "./media";
import { goBack, navigate } from "./router";
import { SearchField } from "./search-field";
import { useStrings } from "./strings";
import { useTitle } from "./title";
import { tooltip } from "./tooltip";

export interface PageDefinition {
  readonly id: string;
  readonly label: string;
  /** The title above the page, where it is not the label. */
  readonly heading?: string | undefined;
  /** The names of its settings, by which the search finds it too. */
  readonly keywords?: readonly string[];
  readonly icon: IconName;
  readonly view: () => ReactNode;
}

interface SettingsLayoutProps {
  /** The title of the pages, shown above their list. */
  title: string;
  /** A picture before it. */
  head?: ReactNode;
  /** The texts of a search above the list. */
  search?: { label: string; none: string };
  groups: readonly { title?: string; pages: readonly PageDefinition[] }[];
  /** The page that the address names; on a phone none of them is the list alone. */
  open: string | undefined;
  /** The path of a page, or of the list. */
  pathOf(page?: string): string;
  /** The manual's page for a page. */
  helpOf(page: string): HelpPath;
  /** Where the cross and Escape lead. */
  home: string;
  footer?: ReactNode;
}

/** A list of pages beside the open one. A phone shows one or the other. */
export function SettingsLayout(props: SettingsLayoutProps) {
  const { title, head, search, groups, open, pathOf, helpOf, home, footer } = props;
  const t = useStrings(uiStrings);
  const all = groups.flatMap(({ pages }) => pages);
  const page = all.find(({ id }) => id === open) ?? all[0];
  /** On a phone the list is a page of its own. */
  const isList = !useMediaQuery(wideScreen) && !open;
  const List = isList ? "main" : "section";
  const [query, setQuery] = useState("");
  const matches = matcher(query);
  const keywordOf = ({ label, keywords }: PageDefinition) =>
    matches(label) ? undefined : keywords?.find((word) => matches(label, word));
  const found = groups
    .map(({ title, pages }) => ({ title, pages: pages.filter((one) => matches(title, one.label) || keywordOf(one)) }))
    .filter(({ pages }) => pages.length > 0);
  const main = useRef<HTMLElement>(null);
  useTitle(page ? `${page.heading ?? page.label}, ${title}` : title);

  useEffect(() => {
    const key = (event: KeyboardEvent) => {
      const isBusy = event.defaultPrevented || document.querySelector("dialog:modal, .float");
      if (event.key !== "Escape" || isBusy) return;
      // Otherwise the same press would close the question about unsaved changes.
      event.preventDefault();
      navigate(home);
    };
    document.addEventListener("keydown", key);
    return () => document.removeEventListener("keydown", key);
  }, [home]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another page begins at its top
  useEffect(() => {
    // In braces: what newer browsers answer is none of React's business.
    main.current?.scrollTo(0, 0);
    // The list follows the open page. `scrollIntoView` would also move the point where Tab starts.
    const list = main.current?.previousElementSibling;
    const link = list?.querySelector("[aria-current]")?.getBoundingClientRect();
    if (link && (link.top < 0 || link.top > innerHeight)) list?.scrollBy(0, link.top - innerHeight / 2);
  }, [page?.id, page?.heading]);

  return (
    <div className="pages" data-open={open ? "page" : undefined}>
      <List className="pages-list" aria-label={title}>
        <div className="pages-head">
          <Link className="tool" to={home} isBack={isList} {...tooltip(t.close, "Esc")}>
            <Icon name="close" />
          </Link>
          {head}
          {isList ? <h1>{title}</h1> : <b>{title}</b>}
        </div>
        {search && (
          <div className="pages-search">
            <SearchField label={search.label} value={query} onChange={setQuery} />
            {found.length === 0 && <p>{search.none}</p>}
          </div>
        )}
        <nav aria-label={title}>
          {found.map((group) => (
            <div key={group.title ?? ""}>
              {group.title && <h2>{group.title}</h2>}
              <ul>
                {group.pages.map((one) => (
                  <li key={one.id}>
                    <Link
                      className="channel"
                      to={pathOf(one.id)}
                      aria-current={one === page && open ? "page" : undefined}
                    >
                      <Icon name={one.icon} />
                      <span className="name">
                        {one.label}
                        {keywordOf(one) && <small>{keywordOf(one)}</small>}
                      </span>
                    </Link>
                  </li>
                ))}
              </ul>
            </div>
          ))}
        </nav>
        {footer}
      </List>
      {!isList && (
        <main ref={main}>
          {page && (
            <>
              <header>
                <IconButton className="only-phone" icon="back" label={t.back} onClick={() => goBack(pathOf())} />
                <h1>{page.heading ?? page.label}</h1>
                <HelpButton to={helpOf(page.id)} />
              </header>
              <Boundary of={page.id}>{page.view()}</Boundary>
            </>
          )}
        </main>
      )}
    </div>
  );
}
