import { useEffect, useRef } from "react";
import { forumStrings } from "strings/forum";
import { searchStrings } from "strings/search";
import { isActiveChannel } from "../../core/active-channel";
import { subscribe } from "../../core/event-bus";
import { errorMessage } from "../../core/i18n/error-messages";
import type { Channel, Id } from "../../core/model/types";
import { Button } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { LiveRegion } from "../../ui/live-region";
import { phoneScreen, useMediaQuery } from "../../ui/media";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { PostCard } from "./card";
import { isNarrowed } from "./filter";
import { Grid } from "./grid";
import type { PostList } from "./post-list";
import { isGallery, type Visit } from "./visit";

/** The heights leave room for what forums.css puts into a card: two lines in a row, and three on a phone. */
const listLayout = () => ({ columns: 1, height: 57, gap: 0 });
const phoneLayout = () => ({ columns: 1, height: 84, gap: 0 });
const galleryLayout = (width: number) => ({ columns: Math.max(1, Math.floor(width / 240)), height: 304, gap: 8 });

interface PostsProps {
  forum: Channel;
  visit: Visit;
  list: PostList;
  /** The post that is open beside the list. */
  open: Id | undefined;
  mayPost: boolean;
}

/** The cards of a list, and what stands in their place while it loads, is empty or has failed. */
export function Posts({ forum, visit, list, open, mayPost }: PostsProps) {
  const t = useStrings(forumStrings);
  const search = useStrings(searchStrings);
  const ids = useValue(() => list.posts.get(), [list]);
  const waiting = useValue(() => list.waiting.get(), [list]);
  const loaded = useValue(() => list.loaded.get(), [list]);
  const { error } = useValue(() => list.request.get(), [list]);
  const gallery = useValue(() => isGallery(forum), [forum]);
  const isPhone = useMediaQuery(phoneScreen);
  const scroller = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      subscribe({
        SHORTCUT: (action: string) => {
          const pages = { pageUp: -1, pageDown: 1 }[action];
          const element = scroller.current;
          if (pages && isActiveChannel(forum.id)) element?.scrollBy(0, pages * 0.9 * element.clientHeight);
        },
      }),
    [forum.id],
  );

  const hasMore = loaded?.hasMore ?? false;
  const isEmpty = loaded !== undefined && !hasMore && !error && ids.length + waiting === 0;
  const isFiltered = isNarrowed(list.filter);
  const found = hasMore ? t.foundMore(ids.length) : t.found(ids.length);
  return (
    <div className="forum-posts">
      <LiveRegion className="hidden">{!loaded ? !error && t.loading : isFiltered && found}</LiveRegion>
      <Grid
        key={JSON.stringify(list.filter)}
        label={t.posts}
        ids={ids}
        hasMore={hasMore}
        layout={gallery ? galleryLayout : isPhone ? phoneLayout : listLayout}
        current={open}
        takeOpened={visit.takeOpened}
        render={(id) => <PostCard id={id} visit={visit} isGallery={gallery} isOpen={id === open} />}
        scroller={scroller}
        initialTop={list.scrollTop}
        onScroll={(top) => {
          list.scrollTop = top;
          list.hold(top > 0);
        }}
        onNearEnd={() => list.loadMore()}
      >
        {loaded?.isIndexing && <p className="forum-note">{search.behind}</p>}
        {error ? (
          <div className="forum-note" role="alert">
            <p>{`${t.notLoaded}: ${errorMessage(error)}`}</p>
            <Button kind="plain" icon="retry" onClick={() => list.retry()}>
              {t.again}
            </Button>
          </div>
        ) : isEmpty ? (
          <div className="forum-note">
            <Icon name={isFiltered ? "search" : "forum"} />
            <h2>{isFiltered ? t.noResults : t.none}</h2>
            <p>{isFiltered ? t.noResultsHint : mayPost && t.noneHint}</p>
            {isFiltered && (
              <Button kind="plain" onClick={() => visit.setFilter({ text: "", tags: [], status: "all" })}>
                {t.clear}
              </Button>
            )}
          </div>
        ) : (
          (!loaded || hasMore) && (
            <div className="forum-loading" aria-busy="true">
              <i />
              {!loaded && <i />}
              {!loaded && <i />}
            </div>
          )
        )}
      </Grid>
      {waiting > 0 && (
        <div className="news above">
          <button
            type="button"
            onClick={() => {
              scroller.current?.scrollTo(0, 0);
              list.hold(false);
            }}
          >
            <Icon name="up" />
            <span>{t.waiting(waiting)}</span>
          </button>
        </div>
      )}
    </div>
  );
}
