import { type KeyboardEvent, type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from "react";
import { messageWords } from "words/message";
import { hear } from "../../core/event-bus";
import { isEphemeral } from "../../core/history/ephemeral";
import { reason } from "../../core/i18n/error-messages";
import { clock } from "../../core/i18n/times";
import { timeOf } from "../../core/model/ids";
import { type Id, type Message, MessageType, type Receipt } from "../../core/model/types";
import { show } from "../../core/overlays";
import { settle, settled } from "../../core/page/first-paint";
import { client } from "../../core/start";
import { Button } from "../../ui/button";
import { Icon } from "../../ui/icon";
import { List } from "../../ui/list/list";
import { useWords } from "../../ui/strings";
import { useEachFrame } from "../../ui/throttled-value";
import { useValue } from "../../ui/value";
import { answerTo, Composer } from "../composer/composer";
import { Slow } from "../composer/slow-mode";
import type { TextBoxHandle } from "../composer/text-box";
import { EmojiFloat } from "../emoji/popover";
import { Slot } from "../slots/slots";
import { Announcer } from "./announcer";
import { blockedPeople } from "./author";
import { type Room, RoomContext } from "./channel-context";
import { Visit } from "./channel-session";
import { Day } from "./day";
import { MessageView } from "./message";
import { PendingView, takeBack } from "./pending";
import { isText, useRights } from "./permissions";
import { receiptsAt, Seen } from "./read-receipts";
import { firstAfter } from "./read-tracker";
import { joint, type Row } from "./rows";
import { Typing } from "./typing";

interface ChannelViewProps {
  channel: Id;
  /** A message to show. */
  message?: Id | undefined;
  /** The placeholder for a channel without messages. */
  beginning?: ReactNode;
}

/** A channel's messages, who writes, and the field to write in. */
export function ChannelView(props: ChannelViewProps) {
  return <Conversation key={props.channel} {...props} />;
}

function Conversation({ channel, message, beginning }: ChannelViewProps) {
  const words = useWords(messageWords);
  const [visit] = useState(() => new Visit(channel));
  const opened = useValue(() => visit.opened.get(), [visit]);
  const guild = useValue(() => client.store.channels.get(channel)?.guild_id, [channel]);
  const name = useValue(() => nameOf(channel), [channel]);
  const me = useValue(() => client.store.me.get()?.id ?? "", []);
  const line = useValue(() => visit.line.get(), [visit]);
  const target = useValue(() => visit.target.get(), [visit]);
  const marked = useValue(() => visit.marked.get(), [visit]);
  const blocked = useValue(blockedPeople, []);
  const [unfolded, setUnfolded] = useState<readonly Id[]>([]);
  const rights = useRights(channel);
  /** The row that is being edited: of a message that is still on its way, the field opens when it has arrived. */
  const [editing, setEditing] = useState<{ key: string; text: string | undefined }>();
  const [reacting, setReacting] = useState<{ message: Message; at: Element }>();
  const composer = useRef<TextBoxHandle>(null);

  const { timeline, pending, receipts } = useEachFrame(
    () => ({
      timeline: client.histories.get(channel),
      pending: client.outbox.pending(channel),
      receipts: receiptsAt(channel, client.histories.get(channel)?.messages ?? noMessages),
    }),
    [channel],
  );
  const messages = timeline?.messages ?? noMessages;
  const isWhole = timeline !== undefined && !timeline.hasOlder && !timeline.loading && !timeline.error;
  const rows = useMemo(
    () => visit.rows.of(messages, pending, isWhole, { authors: blocked, opened: unfolded }),
    [visit, messages, pending, isWhole, blocked, unfolded],
  );

  const first = useRef(message);
  useEffect(() => {
    visit.open(first.current);
    return () => visit.leave();
  }, [visit]);
  useEffect(() => {
    // Where the visit begins has been told to it; an address that changes later is a jump.
    if (message && message !== first.current) visit.jumpTo(message);
    first.current = undefined;
  }, [visit, message]);
  useEffect(() => {
    if (timeline) visit.arrived(timeline);
  }, [visit, timeline]);
  useEffect(() => {
    window.addEventListener("focus", visit.look);
    document.addEventListener("visibilitychange", visit.look);
    return () => {
      window.removeEventListener("focus", visit.look);
      document.removeEventListener("visibilitychange", visit.look);
    };
  }, [visit]);
  useEffect(() => {
    if (!opened) return;
    // A task that a frame plans runs after that frame is painted.
    requestAnimationFrame(() => setTimeout(settle));
    // The code for message actions loads once messages show: when it is needed, the network may be gone.
    settled.then(() => import("./lazy")).catch(() => {});
  }, [opened]);
  useEffect(
    () =>
      hear({
        SHORTCUT: (action: string) =>
          action === "markRead" && client.drafts.get(channel).reply
            ? answerTo(channel, undefined)
            : visit.shortcut(action),
      }),
    [visit, channel],
  );

  const room = useMemo<Room>(
    () => ({
      channel,
      guild,
      jumpTo: (id) => visit.jumpTo(id),
      edit: (message, text) => {
        if (!message) composer.current?.focus();
        setEditing(message && { key: visit.rows.keyOf(message), text });
      },
      answer: (message) => {
        answerTo(channel, { message, mention: true });
        composer.current?.focus();
      },
      markUnread: (id) => visit.marked.set(id),
    }),
    [channel, guild, visit],
  );

  // These keep their identity, so that new messages do not draw the composer again.
  const shown = useRef(rows);
  shown.current = rows;
  const goToEnd = useCallback(() => visit.goToEnd(), [visit]);
  const editLast = useCallback(() => {
    const last = shown.current.findLast(
      (row) =>
        ("pending" in row && !row.pending.forward) ||
        ("message" in row && isText(row.message) && isOwn(row.message, me)),
    );
    if (!last) return;
    if ("pending" in last && takeBack(last.pending)) return;
    visit.list?.focus(last.key);
    setEditing({ key: last.key, text: undefined });
  }, [visit, me]);
  /** Whether the focus came by keyboard. Once a key is down, `:focus-visible` holds either way. */
  const byKeyboard = useRef(false);
  const key = (event: KeyboardEvent) => {
    const { target } = event;
    if (!(target instanceof HTMLElement) || !target.dataset.message) return;
    if (event.key === "Escape" && !event.shiftKey && byKeyboard.current) {
      event.preventDefault();
      return composer.current?.focus();
    }
    // After a press with the mouse, letters are meant for the field.
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey || !byKeyboard.current) return;
    const chosen = messages.find((one) => one.id === target.dataset.message && !isEphemeral(one));
    if (chosen && event.key === "r" && rights.write) room.answer(chosen);
    else if (chosen && event.key === "e" && rights.react) setReacting({ message: chosen, at: target });
    else if (chosen && event.key === "f" && isText(chosen)) show({ what: "forward", message: chosen });
    else return;
    event.preventDefault();
  };

  /** The message above which "New" stands; nothing of one's own is new. */
  const firstNew = useMemo(() => {
    if (marked || line === undefined) return marked;
    const index = firstAfter(
      messages.map(({ id }) => id),
      line,
    );
    return messages.slice(index).find(({ author }) => author.id !== me && !blocked.includes(author.id))?.id;
  }, [marked, line, messages, me, blocked]);

  const isEmpty = messages.length === 0 && pending.length === 0;
  const render = useCallback(
    (row: Row, index: number) => {
      const { goesOn, day } = joint(rows[index - 1], row, me);
      const isNew = "message" in row && row.message.id === firstNew;
      return (
        <>
          {day !== undefined && <Day time={day} />}
          {isNew && <NewLine />}
          {"message" in row ? (
            <MessageView
              message={row.message}
              goesOn={goesOn && !isNew}
              isTarget={row.message.id === target}
              isEdited={row.key === editing?.key}
              editText={row.key === editing?.key ? editing.text : undefined}
            />
          ) : "pending" in row ? (
            <PendingView pending={row.pending} goesOn={goesOn} />
          ) : "blocked" in row ? (
            <Blocked
              count={row.blocked.length}
              isOpen={row.isOpen}
              onToggle={() => {
                const ids = row.blocked.map(({ id }) => id);
                setUnfolded((all) => (row.isOpen ? all.filter((id) => !ids.includes(id)) : [...all, ...ids]));
              }}
            />
          ) : (
            <Beginning name={name} isDirect={!guild}>
              {isEmpty && beginning}
              <Slot name="beginning" props={{ channel, guild }} />
            </Beginning>
          )}
          {"message" in row && receipts.has(row.message.id) && (
            <Seen receipts={receipts.get(row.message.id) ?? noReceipts} />
          )}
        </>
      );
    },
    [rows, me, firstNew, target, editing, receipts, name, channel, guild, isEmpty, beginning],
  );

  return (
    <RoomContext value={room}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it hears the keys of the messages within */}
      <div
        className="conversation"
        onKeyDown={key}
        onFocus={({ target }) => {
          byKeyboard.current = target.matches(":focus-visible");
        }}
      >
        {!opened ? (
          <Loading />
        ) : timeline?.error && isEmpty ? (
          <Failed error={timeline.error} channel={channel} />
        ) : (
          <List
            ref={(handle) => {
              visit.list = handle;
            }}
            label={guild ? words.log(name) : words.logWith(name)}
            rows={rows}
            keyOf={keyOf}
            hasEnd={timeline?.hasNewer === false}
            start={opened.start}
            render={render}
            onSight={(sight, place) => visit.saw(rows, sight, place)}
          />
        )}
        {opened && timeline?.error && !isEmpty && <Failed error={timeline.error} channel={channel} />}
        <Above visit={visit} />
        <Below visit={visit} />
      </div>
      <Composer
        ref={composer}
        channel={channel}
        name={guild ? `#${name}` : name}
        onSent={goToEnd}
        onEditLast={editLast}
      />
      <div className="below">
        <Typing channel={channel} guild={guild} />
        <Slow channel={channel} />
      </div>
      <Announcer messages={messages} guild={guild} me={me} />
      {reacting && (
        <EmojiFloat
          at={reacting.at}
          guild={guild}
          channel={channel}
          onPick={(emoji) => client.outbox.react(reacting.message, emoji, true)}
          onClose={() => setReacting(undefined)}
        />
      )}
    </RoomContext>
  );
}

/** Whether one can edit it: what bots and the server say in one's name is none of it. */
function isOwn({ author, type, webhook_id: webhook }: Message, me: Id): boolean {
  return author.id === me && !webhook && (type === MessageType.plain || type === MessageType.reply);
}

const noMessages: readonly Message[] = [];
const noReceipts: readonly Receipt[] = [];
const keyOf = (row: Row) => row.key;

function nameOf(id: Id): string {
  const channel = client.store.channels.get(id);
  return channel ? client.store.titleOf(channel) : "";
}

/** A run of messages from blocked people. */
function Blocked({ count, isOpen, onToggle }: { count: number; isOpen: boolean; onToggle(): void }) {
  const words = useWords(messageWords);
  return (
    <button type="button" className="blocked" data-focus aria-expanded={isOpen} onClick={onToggle}>
      {words.blocked(count)} <b>{isOpen ? words.hide : words.show}</b>
    </button>
  );
}

function NewLine() {
  const words = useWords(messageWords);
  return (
    <div className="new">
      <span title={words.freshLabel}>{words.fresh}</span>
    </div>
  );
}

function Beginning({ name, isDirect, children }: { name: string; isDirect: boolean; children: ReactNode }) {
  const words = useWords(messageWords);
  return (
    <>
      {children}
      <p className="beginning">{isDirect ? words.beginningWith(name) : words.beginning(name)}</p>
    </>
  );
}

/** Grey lines where messages will be. */
function Loading() {
  const words = useWords(messageWords);
  return (
    <div className="loading" aria-busy="true">
      <span className="hidden">{words.loading}</span>
      {[62, 40, 75, 30, 55, 48].map((width) => (
        <i key={width} style={{ width: `${width}%` }} />
      ))}
    </div>
  );
}

function Failed({ error, channel }: { error: Error; channel: Id }) {
  const words = useWords(messageWords);
  return (
    <div className="broken" role="alert">
      <p>{`${words.failed}: ${reason(error)}`}</p>
      <Button kind="plain" icon="retry" onClick={() => client.histories.retry(channel)}>
        {words.again}
      </Button>
    </div>
  );
}

/** Leads to new messages further up, where reading had stopped. */
function Above({ visit }: { visit: Visit }) {
  const words = useWords(messageWords);
  const news = useValue(() => visit.above.get(), [visit]);
  if (!news) return null;
  return (
    <div className="news above">
      <button type="button" title={words.toFirst} onClick={() => visit.goToNews(news)}>
        <Icon name="up" />
        <span>{news.many ? words.newAbove(clock(timeOf(news.after))) : words.newBelow(news.count)}</span>
      </button>
      <button type="button" onClick={() => visit.markAllRead()}>
        {words.markRead}
      </button>
    </div>
  );
}

/** Leads down: to the first new message, and when there is none, to the last one. */
function Below({ visit }: { visit: Visit }) {
  const words = useWords(messageWords);
  const news = useValue(() => visit.below.get(), [visit]);
  if (!news) return null;
  const isNews = news !== "none";
  const label = !isNews ? words.toNewest : news.many ? words.newMany : words.newBelow(news.count);
  return (
    <div className={isNews ? "news" : "news none"}>
      <button
        type="button"
        aria-label={isNews ? undefined : label}
        onClick={() => (isNews ? visit.goToNews(news) : visit.goToEnd())}
      >
        <Icon name="down" />
        {isNews && <span>{label}</span>}
      </button>
    </div>
  );
}
