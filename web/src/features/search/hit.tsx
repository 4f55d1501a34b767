import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from "react";
import { searchStrings } from "strings/search";
import { subscribe } from "../../core/event-bus";
import { type Id, isThread, type Message, suppressEmbedsFlag } from "../../core/model/types";
import { channelPath } from "../../core/routes";
import { client } from "../../core/start";
import { Link } from "../../ui/link";
import { useStrings } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { isCovered, kindOf } from "../files/kind";
import { excerpt } from "../markdown/excerpt";
import { Markdown } from "../markdown/markdown";
import { namesIn } from "../markdown/names";
import { MessageCard, useChannel } from "../message-card/card";
import { around, type FoundMessage, mark, matchPattern, textAt } from "./matches";
import type { Origin, Scope } from "./request";

interface HitProps {
  message: FoundMessage;
  scope: Scope;
  /** The person comes back from this hit. */
  isReturnedTo: boolean;
  /** It stands below another hit of the same post, which has the title. */
  isFurther?: boolean;
  onOpen(at: Origin): void;
  /** What else its post has. */
  children?: ReactNode;
}

/** One message that was found, and the link to its place. */
export function Hit({ message, scope, isReturnedTo, isFurther, onOpen, children }: HitProps) {
  const t = useStrings(searchStrings);
  const id = message.channel_id;
  const guild = scope.place === "here" ? scope.guild : message.guild_id;
  const channel = useChannel(id);
  const isInThread = isThread(channel);
  // The words may stand in the title alone. A thread is often named after the message that started it.
  const title = isInThread ? channel?.name : message.thread_name === message.content ? undefined : message.thread_name;
  // The card has the thread's title, so the link names the channel above it.
  const name = useValue(() => {
    const named = isInThread ? client.store.channels.get(channel?.parent_id ?? "") : channel;
    return named ? client.store.titleOf(named) : "";
  }, [channel, isInThread]);
  const community = useValue(() => client.store.guilds.get(guild ?? "")?.name, [guild]);
  const pattern = useMemo(() => matchPattern(message), [message]);
  const body = useCallback((element: HTMLDivElement) => mark(element, pattern), [pattern]);
  const isGone = useIsGone(message, isInThread ? channel?.parent_id : undefined, guild);
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (isReturnedTo) link.current?.focus();
  }, [isReturnedTo]);
  if (isGone) return null;
  const label = () => {
    if (!name || (!guild && scope.place === "here")) return t.show;
    if (!guild) return t.showWith(name);
    if (!community || scope.place === "here") return (isInThread ? t.showThread : t.showIn)(name);
    return (isInThread ? t.showThreadInGuild : t.showInGuild)({ channel: name, guild: community });
  };
  return (
    <li className="search-hit">
      <MessageCard
        message={message}
        guild={guild}
        title={isFurther ? undefined : title}
        bodyRef={body}
        renderText={(text) => <Excerpt text={text} message={message} guild={guild} pattern={pattern} />}
      />
      <Link
        className="button quiet"
        to={channelPath(guild ? { id, guild_id: guild } : { id }, message.id)}
        onClick={() => onOpen({ guild, channel: id })}
        ref={link}
      >
        {label()}
      </Link>
      {children}
    </li>
  );
}

interface ExcerptProps {
  text: string;
  message: FoundMessage;
  guild: Id | undefined;
  pattern: RegExp | undefined;
}

/** A short text as it is, and a long one around its matches. Then the matching texts that a card does not show. */
function Excerpt({ text, message, guild, pattern }: ExcerptProps) {
  const plain = useValue(() => excerpt(text, namesIn(guild), Number.POSITIVE_INFINITY), [text, guild]);
  const isShort = plain.length <= 240 && text.split("\n").length <= 6;
  const unshown = message.highlights.filter(({ field }) => isUnshown(message, field)).slice(0, 3);
  return (
    <>
      {isShort ? (
        <Markdown text={text} guild={guild} everyone={message.mention_everyone} />
      ) : (
        <p className="search-excerpt" dir="auto">
          {around(plain, pattern)}
        </p>
      )}
      {unshown.map(({ field }) => (
        <p key={field} className="search-note" dir="auto">
          {around(textAt(message, field), pattern)}
        </p>
      ))}
    </>
  );
}

/** A picture's name, a file's description, or a small line of an embed. A spoiler's stay hidden. */
function isUnshown({ attachments, flags }: Message, field: string): boolean {
  const [list, index, key = ""] = field.split(".");
  if (list === "embeds") return /^(author|footer|provider)$/.test(key) && !(flags & suppressEmbedsFlag);
  const file = list === "attachments" ? attachments[Number(index)] : undefined;
  return !!file && !isCovered(file) && (key !== "filename" || /^(picture|video)$/.test(kindOf(file)));
}

/** Whether the message was deleted since the search, or its channel, a thread's parent or its guild is out of reach. */
function useIsGone({ id, channel_id: channel }: Message, parent: Id | null | undefined, guild: Id | undefined) {
  const [isGone, setGone] = useState(false);
  // A thread leaves the store with its parent, whose id is needed for the return.
  const [places] = useState(() => new Set<Id | null | undefined>());
  useEffect(() => {
    places.add(channel).add(parent).add(guild);
  }, [places, channel, parent, guild]);
  useEffect(() => {
    let asking: AbortController | undefined;
    let wasHidden = false;
    const hide = () => {
      asking?.abort();
      wasHidden = true;
      setGone(true);
    };
    const onMessage = (d: { id?: Id; ids?: Id[] }) => (d.ids ?? [d.id]).includes(id) && hide();
    const onLoss = (d: { id: Id; unavailable?: boolean }) => !d.unavailable && places.has(d.id) && hide();
    // It may have been deleted meanwhile, and no event tells of that. Without an answer it stays hidden.
    const onReturn = (d: { id: Id }) => {
      if (!wasHidden || !places.has(d.id)) return;
      asking?.abort();
      asking = new AbortController();
      const { signal } = asking;
      client.api.get(`/channels/${channel}/messages/${id}`, {}, signal).then(
        () => setGone(false),
        () => signal.aborted || setGone(true),
      );
    };
    const unsubscribe = subscribe({
      MESSAGE_DELETE: onMessage,
      MESSAGE_DELETE_BULK: onMessage,
      CHANNEL_DELETE: onLoss,
      THREAD_DELETE: onLoss,
      GUILD_DELETE: onLoss,
      CHANNEL_CREATE: onReturn,
      THREAD_CREATE: onReturn,
      GUILD_CREATE: onReturn,
    });
    return () => {
      asking?.abort();
      unsubscribe();
    };
  }, [id, channel, places]);
  return isGone;
}
