import { memo, useEffect, useLayoutEffect, useRef, useState } from "react";
import { inboxStrings } from "strings/inbox";
import { inboxEntryStrings } from "strings/inboxEntry";
import { railStrings } from "strings/rail";
import { compareIds } from "../../core/model/ids";
import { summaryOf } from "../../core/model/summary";
import { type Channel, isByWebhook, isForum, type Message, RelationshipType } from "../../core/model/types";
import { declareQuery } from "../../core/query/query";
import { client } from "../../core/start";
import { shownMessage } from "../../core/store/shown-message";
import { Badge } from "../../ui/badge";
import { Button, IconButton } from "../../ui/button";
import { useMediaQuery, wideScreen } from "../../ui/media";
import { useQuery } from "../../ui/query";
import { shortcuts } from "../../ui/shortcuts";
import { useStrings } from "../../ui/strings";
import { tooltip } from "../../ui/tooltip";
import { useValue } from "../../ui/value";
import { excerpt } from "../markdown/excerpt";
import { namesIn } from "../markdown/names";
import { useWatch } from "../message-card/use-watch";
import { hitCount } from "./keyword-hits";
import { conversationPath, openChannel, showPath } from "./navigation";
import { PlaceName, RowLink } from "./row";
import { confirmMarkAllRead, holdRow, markRead, undoMarkRead, undoSteps, unreadGroups } from "./triage";

/** A row counts its unread messages up to here. */
const maxCount = 20;

const previewQuery = declareQuery("/channels/{}/messages", {
  events: ["MESSAGE_UPDATE", "MESSAGE_DELETE", "MESSAGE_DELETE_BULK"],
  eventsIf: {
    MESSAGE_CREATE: ({ channel_id }, [channel], shown = []) => channel_id === channel && shown.length <= maxCount,
  },
  // Nothing keeps it current while its row is out of view.
  isPerView: true,
});

/** The unread channels and threads of all communities. */
export function Unreads() {
  const t = useStrings(inboxStrings);
  const groups = useValue(unreadGroups, []);
  const open = useValue(openChannel, []);
  const isKnown = useValue(() => client.store.channels.get(open ?? "") !== undefined, [open]);
  useLayoutEffect(() => {
    holdRow(open && isKnown ? client.store.channels.peek(open) : undefined);
    return () => holdRow(undefined);
  }, [open, isKnown]);
  // Looking marks nothing as read here, so the first one may open unasked.
  const opensFirst = useMediaQuery(wideScreen) && !open && groups.length > 0;
  useEffect(() => {
    const first = opensFirst && unreadGroups()[0]?.channels[0];
    if (first) showPath(conversationPath(first));
  }, [opensFirst]);
  return (
    <div className="inbox-list" tabIndex={-1}>
      <div className="inbox-all">
        <UndoButton />
        {groups.length > 0 && (
          <Button kind="quiet" onClick={confirmMarkAllRead}>
            {t.markAllRead}
          </Button>
        )}
      </div>
      {groups.map(({ group, channels }) => (
        <section key={group} aria-label={t[group]}>
          <h2>
            {t[group]} <span>{channels.length}</span>
          </h2>
          <ol>
            {channels.map((channel) => (
              <Row key={channel.id} channel={channel} />
            ))}
          </ol>
        </section>
      ))}
      {groups.length === 0 && <output>{t.noUnreads}</output>}
    </div>
  );
}

export function UndoButton({ className }: { className?: string }) {
  const t = useStrings(inboxStrings);
  return useValue(() => undoSteps.get().length > 0, []) ? (
    <Button kind="quiet" className={className} {...tooltip(t.undo, shortcuts.inboxUndo)} onClick={undoMarkRead}>
      {t.undo}
    </Button>
  ) : null;
}

const Row = memo(function Row({ channel }: { channel: Channel }) {
  const t = useStrings(inboxStrings);
  const rail = useStrings(railStrings);
  const { store } = client;
  const { id } = channel;
  const { unread, mentions } = useValue(() => store.unread({ channel: id }), [id]);
  const hits = useValue(() => hitCount(id), [id]);
  const entry = useStrings(inboxEntryStrings);
  const hasPreview = useValue(() => !isForum(channel) && !store.isAgeGated(channel), [channel]);
  // Each preview is a request, so only the rows in view have one.
  const element = useRef<HTMLLIElement>(null);
  const [isInView, setInView] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setInView(entries.at(-1)?.isIntersecting ?? false));
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return (
    <li ref={element} className="inbox-item inbox-unread">
      <RowLink to={conversationPath(channel)}>
        <PlaceName channel={channel} />
        {mentions > 0 && <span className="hidden">, {rail.mentions(mentions)}</span>}
        {hits > 0 && <small> · {entry.hits(hits)}</small>}
      </RowLink>
      <Badge of={mentions} />
      <IconButton icon="check" label={t.markRead} onClick={() => markRead([id])} />
      {unread && hasPreview && isInView && <Preview channel={channel} />}
    </li>
  );
});

/** The number of unread messages, and the first of them in one line. */
function Preview({ channel }: { channel: Channel }) {
  const t = useStrings(inboxStrings);
  const { id } = channel;
  useWatch(id);
  const after = useValue(() => client.store.readUpTo(id) ?? "0", [id]);
  // After a failure the row stays without it, and its conversation shows the error.
  const { data, error } = useQuery(previewQuery(id, { after, limit: maxCount + 1 }));
  const line = useValue(() => firstLine(data ?? [], channel), [data, channel]);
  if (error || !data?.length) return null;
  return (
    <p className="inbox-preview">
      <span dir="auto">{line}</span>
      <small>{data.length > maxCount ? t.manyNew(maxCount) : t.new(data.length)}</small>
    </p>
  );
}

function firstLine(messages: readonly Message[], { guild_id: guild }: Channel): string {
  const { store } = client;
  for (const message of [...messages].sort((a, b) => compareIds(a.id, b.id))) {
    if (message.redacted || store.relationships.get(message.author.id)?.type === RelationshipType.blocked) continue;
    const text = excerpt(summaryOf(shownMessage(store, message)), namesIn(guild));
    const author = isByWebhook(message) ? message.author : store.displayUser(message.author, guild);
    if (text) return `${author.global_name || author.username}: ${text}`;
  }
  return "";
}
