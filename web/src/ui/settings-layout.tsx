import { type ReactNode, useEffect, useRef } from "react";
import { uiWords } from "words/ui";
import { Part } from "./boundary";
import { Tool } from "./button";
import { Icon, type IconName } from "./icon";
import { Link } from "./link";
import { sideBySide, useMedia } from "./media";
import { go } from "./router";
import { useWords } from "./strings";
import { useTitle } from "./title";
import { tip } from "./tooltip";

export interface Page {
  readonly id: string;
  readonly label: string;
  readonly icon: IconName;
  readonly view: () => ReactNode;
}

interface PagesProps {
  /** The title of the pages, shown above their list. */
  title: string;
  /** A picture before it. */
  head?: ReactNode;
  groups: readonly { title?: string; pages: readonly Page[] }[];
  /** The page that the address names; on a phone none of them is the list alone. */
  open: string | undefined;
  /** The address of a page, or of the list. */
  addressOf(page?: string): string;
  /** Where the cross and Escape lead. */
  home: string;
  /** Stands below the list. */
  foot?: ReactNode;
}

/** Settings: a list of pages beside the one that is open. On a phone they take turns. */
export function Pages({ title, head, groups, open, addressOf, home, foot }: PagesProps) {
  const words = useWords(uiWords);
  const all = groups.flatMap(({ pages }) => pages);
  const page = all.find(({ id }) => id === open) ?? all[0];
  /** On a phone the list is a page of its own. */
  const isList = !useMedia(sideBySide) && !open;
  const List = isList ? "main" : "section";
  const main = useRef<HTMLElement>(null);
  useTitle(page ? `${page.label}, ${title}` : title);

  useEffect(() => {
    const key = (event: KeyboardEvent) => {
      const isBusy = event.defaultPrevented || document.querySelector("dialog:modal, .float");
      if (event.key === "Escape" && !isBusy) go(home);
    };
    document.addEventListener("keydown", key);
    return () => document.removeEventListener("keydown", key);
  }, [home]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another page begins at its top
  useEffect(() => {
    // In braces: what newer browsers answer is none of React's business.
    main.current?.scrollTo(0, 0);
  }, [page?.id]);

  return (
    <div className="pages" data-open={open ? "page" : undefined}>
      <List className="pages-list" aria-label={title}>
        <div className="pages-head">
          <Link className="tool" to={home} {...tip(words.close, "Esc")}>
            <Icon name="close" />
          </Link>
          {head}
          {isList ? <h1>{title}</h1> : <b>{title}</b>}
        </div>
        <nav aria-label={title}>
          {groups.map((group) => (
            <div key={group.title ?? ""}>
              {group.title && <h2>{group.title}</h2>}
              <ul>
                {group.pages.map((one) => (
                  <li key={one.id}>
                    <Link
                      className="channel"
                      to={addressOf(one.id)}
                      aria-current={one === page && open ? "page" : undefined}
                    >
                      <Icon name={one.icon} />
                      <span className="name">{one.label}</span>
                    </Link>
                  </li>
                ))}
              </ul>
            </div>
          ))}
        </nav>
        {foot}
      </List>
      {!isList && (
        <main ref={main}>
          {page && (
            <>
              <header>
                <Tool className="only-phone" icon="back" label={words.back} onClick={() => go(addressOf())} />
                <h1>{page.label}</h1>
              </header>
              <Part of={page.id}>{page.view()}</Part>
            </>
          )}
        </main>
      )}
    </div>
  );
}
