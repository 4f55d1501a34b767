import { useEffect, useMemo, useRef } from "react";
import { inboxStrings } from "strings/inbox";
import { inboxEntryStrings } from "strings/inboxEntry";
import { subscribe } from "../../core/event-bus";
import { errorMessage } from "../../core/i18n/error-messages";
import type { Id, Message } from "../../core/model/types";
import { Cell } from "../../core/reactive";
import { client } from "../../core/start";
import { Button, IconButton } from "../../ui/button";
import { useStrings } from "../../ui/strings";
import { tryOrToast } from "../../ui/toast";
import { useValue } from "../../ui/value";
import { MessageCard, useChannel } from "../message-card/card";
import { MessageList } from "./list";
import { conversationPath } from "./navigation";
import { dueQuery, upcomingQuery } from "./reminders";
import { PlaceName, RowLink } from "./row";
import { bookmarks, type MentionFilter, mentions, type Source } from "./sources";
import { setBookmark } from "./state";

// It stays for when the inbox opens again.
const mentionFilter = new Cell<MentionFilter>({ guild: "", everyone: true, roles: true, keywords: true });

/** The bookmarks that have no reminder: those stand above them. */
export function Bookmarks() {
  const t = useStrings(inboxStrings);
  const { remove } = useStrings(inboxEntryStrings);
  const reminded = useValue(
    () => [dueQuery, upcomingQuery].flatMap((query) => query.read().data ?? []).map(({ id }) => id),
    [],
  );
  return (
    <section aria-label={t.bookmarks}>
      <h2>{t.bookmarks}</h2>
      <Messages
        source={bookmarks}
        omitted={reminded}
        empty={t.noBookmarks}
        removeLabel={remove}
        remove={(message) => setBookmark(message, false)}
      />
    </section>
  );
}

/** The person's recent mentions and keyword hits, read or not. */
export function Mentions() {
  const t = useStrings(inboxStrings);
  const chosen = useValue(() => mentionFilter.get(), []);
  const guilds = useValue(() => client.store.guildOrder.get().flatMap((id) => client.store.guilds.get(id) ?? []), []);
  const hasKeywords = useValue(() => Boolean(client.store.settings.get().notification_keywords?.length), []);
  // The person may have left the chosen community.
  const guild = guilds.some(({ id }) => id === chosen.guild) ? chosen.guild : "";
  const source = useMemo(() => mentions({ ...chosen, guild }), [chosen, guild]);
  const change = (part: Partial<MentionFilter>) => mentionFilter.set({ ...chosen, ...part });
  const dismiss = ({ id }: Message) => tryOrToast(t.notDismissed, () => client.api.delete(`/users/@me/mentions/${id}`));
  return (
    <>
      <div className="inbox-filters">
        <select aria-label={t.community} value={guild} onChange={(event) => change({ guild: event.target.value })}>
          <option value="">{t.allCommunities}</option>
          {guilds.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
        {(["everyone", "roles", ...(hasKeywords ? ["keywords" as const] : [])] as const).map((kind) => (
          <button
            key={kind}
            type="button"
            aria-pressed={chosen[kind]}
            onClick={() => change({ [kind]: !chosen[kind] })}
          >
            {t[kind]}
          </button>
        ))}
      </div>
      <Messages source={source} empty={t.noMentions} removeLabel={t.dismiss} remove={dismiss} />
    </>
  );
}

interface MessagesProps {
  source: Source;
  omitted?: readonly Id[];
  empty: string;
  removeLabel: string;
  /** Answers whether it worked. */
  remove(message: Message): Promise<boolean>;
}

function Messages({ source, omitted, empty, removeLabel, remove }: MessagesProps) {
  const t = useStrings(inboxStrings);
  const list = useMemo(() => new MessageList(source.fetch), [source]);
  useEffect(() => {
    list.refresh();
    const unsubscribe = subscribe(source.handlers(list));
    return () => {
      unsubscribe();
      list.stop();
    };
  }, [list, source]);
  const { messages: all, next, isLoading, error } = useValue(() => list.state.get(), [list]);
  const messages = all.filter(({ id }) => !omitted?.includes(id));
  const element = useRef<HTMLDivElement>(null);
  // The pressed button goes away, and the keyboard must stay in the inbox.
  const focus = (row: Element | null | undefined) =>
    (row?.querySelector<HTMLElement>(".inbox-place .tool") ?? element.current)?.focus({ preventScroll: true });
  const removeRow = async (message: Message, row: Element | null) => {
    focus(row?.nextElementSibling ?? row?.previousElementSibling);
    if (await remove(message)) list.remove([message.id]);
  };
  const load = (run: () => Promise<void>) => () => {
    focus(element.current?.querySelector("ol > li:last-child"));
    return run();
  };
  return (
    <div ref={element} className="inbox-list" tabIndex={-1}>
      <ol>
        {messages.map((message) => (
          <Row key={message.id} message={message} removeLabel={removeLabel} onRemove={removeRow} />
        ))}
      </ol>
      {messages.length === 0 && !error && (isLoading || !next) && <output>{isLoading ? t.loading : empty}</output>}
      {error ? (
        <>
          <p role="alert">{errorMessage(error)}</p>
          <Button kind="plain" onClick={load(() => list.refresh())}>
            {t.retry}
          </Button>
        </>
      ) : (
        next && (
          <Button kind="plain" busy={isLoading} onClick={load(() => list.loadMore())}>
            {t.more}
          </Button>
        )
      )}
    </div>
  );
}

interface RowProps {
  message: Message;
  removeLabel: string;
  onRemove(message: Message, row: Element | null): unknown;
}

function Row({ message, removeLabel, onRemove }: RowProps) {
  const channel = useChannel(message.channel_id);
  return (
    <li className="inbox-item">
      <div className="inbox-place">
        {channel && (
          <RowLink to={conversationPath(channel, message.id)}>
            <PlaceName channel={channel} />
          </RowLink>
        )}
        <IconButton
          icon="close"
          label={removeLabel}
          onClick={(event) => onRemove(message, event.currentTarget.closest("li"))}
        />
      </div>
      <MessageCard message={message} guild={channel?.guild_id} />
    </li>
  );
}
