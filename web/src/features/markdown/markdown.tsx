import { type KeyboardEvent, type ReactNode, useMemo, useState } from "react";
import { markdownWords } from "words/markdown";
import { fullDate } from "../../core/i18n/times";
import type { Id } from "../../core/model/types";
import { channelAddress, placeAt } from "../../core/routes";
import { client } from "../../core/start";
import { lazily, Part } from "../../ui/boundary";
import { Link } from "../../ui/link";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { personButton } from "../avatars/user-handlers";
import { blocks } from "./blocks";
import { Fence } from "./code-block";
import { areEmoji } from "./emoji-only";
import { plainText } from "./inline";
import { namesIn, written } from "./names";
import type { Block, Inline } from "./tokens";

const Ask = lazily(() => import("../../ui/dialog").then((dialog) => dialog.Ask));

interface MarkdownProps {
  text: string;
  guild?: Id | undefined;
  /** Whether `@everyone` really called everyone. */
  everyone?: boolean;
  /** The content after the last word. */
  end?: ReactNode;
}

/** Renders a person's text as elements. Its key is the text: a browser that translates the page may have changed what lies within. */
export function Markdown({ text, guild, everyone = false, end }: MarkdownProps) {
  const read = useMemo(() => blocks(text), [text]);
  const place = { guild, everyone };
  const last = read.at(-1);
  const endsWithLine = last?.type === "paragraph";
  return (
    <div key={text} className={areEmoji(read) ? "text big" : "text"} dir="auto">
      {drawBlocks(endsWithLine ? read.slice(0, -1) : read, place)}
      {endsWithLine ? (
        <p>
          {draw(last.inside, place)}
          {end}
        </p>
      ) : (
        end
      )}
    </div>
  );
}

interface Place {
  guild: Id | undefined;
  everyone: boolean;
}

function drawBlocks(all: readonly Block[], place: Place): ReactNode {
  // biome-ignore lint/suspicious/noArrayIndexKey: the tokens of a text never change places
  return all.map((block, index) => <BlockView key={index} block={block} place={place} />);
}

function BlockView({ block, place }: { block: Block; place: Place }) {
  switch (block.type) {
    case "paragraph":
      return <p>{draw(block.inside, place)}</p>;
    case "heading":
      // The page has headings of its own: these are only looks.
      return <p className={`heading h${block.level}`}>{draw(block.inside, place)}</p>;
    case "subtext":
      return <p className="subtext">{draw(block.inside, place)}</p>;
    case "fence":
      return <Fence language={block.language} text={block.text} />;
    case "quote":
      return <blockquote>{drawBlocks(block.inside, place)}</blockquote>;
    case "list": {
      // biome-ignore lint/suspicious/noArrayIndexKey: the tokens of a text never change places
      const items = block.items.map((item, index) => <li key={index}>{drawBlocks(item, place)}</li>);
      return block.start === undefined ? <ul>{items}</ul> : <ol start={block.start}>{items}</ol>;
    }
  }
}

function draw(tokens: readonly Inline[], place: Place): ReactNode {
  return tokens.map((token, index) =>
    // biome-ignore lint/suspicious/noArrayIndexKey: the tokens of a text never change places
    token.type === "text" ? token.text : <InlineView key={index} token={token} place={place} />,
  );
}

function InlineView({ token, place }: { token: Exclude<Inline, { type: "text" }>; place: Place }) {
  switch (token.type) {
    case "strong":
      return <strong>{draw(token.inside, place)}</strong>;
    case "em":
      return <em>{draw(token.inside, place)}</em>;
    case "underline":
      return <u>{draw(token.inside, place)}</u>;
    case "strike":
      return <s>{draw(token.inside, place)}</s>;
    case "spoiler":
      return <Spoiler>{draw(token.inside, place)}</Spoiler>;
    case "code":
      return <code>{token.text}</code>;
    case "link":
      return (
        <Address url={token.url} asks={token.asks} shown={plainText(token.inside)}>
          {draw(token.inside, place)}
        </Address>
      );
    case "user":
      return <Person id={token.id} guild={place.guild} />;
    case "role":
      return <Role id={token.id} guild={place.guild} />;
    case "channel":
      return <ChannelLink id={token.id} />;
    case "everyone":
      return place.everyone ? <span className="mention me-too">{token.text}</span> : token.text;
    case "emoji":
      return <CustomEmoji id={token.id} name={token.name} />;
    case "time":
      return <Moment seconds={token.seconds} style={token.style} />;
  }
}

function Spoiler({ children }: { children: ReactNode }) {
  const [open, setOpen] = useState(false);
  const { spoiler } = useWords(markdownWords);
  if (open) return <span className="spoiler open">{children}</span>;
  const key = (event: KeyboardEvent) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    setOpen(true);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a button would not break over lines as the text within does
    <span
      className="spoiler"
      role="button"
      tabIndex={0}
      aria-label={spoiler}
      onClick={() => setOpen(true)}
      onKeyDown={key}
    >
      <span inert>{children}</span>
    </span>
  );
}

function Address({ url, asks, shown, children }: { url: string; asks: boolean; shown: string; children: ReactNode }) {
  const [asked, setAsked] = useState(false);
  const words = useWords(markdownWords);
  const { origin, pathname, search } = new URL(url);
  const within = origin === globalThis.location?.origin ? placeAt(pathname + search) : undefined;
  if (within?.at === "channel" && within.channel && shown === url) {
    return <ChannelLink id={within.channel} message={within.message} />;
  }
  if (within && within.at !== "nowhere") return <Link to={pathname + search}>{children}</Link>;
  const leave = () => {
    setAsked(false);
    window.open(url, "_blank", "noopener,noreferrer");
  };
  return (
    <>
      <a
        href={url}
        target="_blank"
        rel="noopener noreferrer"
        title={shown === url ? undefined : url}
        onClick={(event) => {
          if (!asks) return;
          event.preventDefault();
          setAsked(true);
        }}
      >
        {children}
      </a>
      {asked && (
        <Part>
          <Ask title={words.elsewhere} answer={words.goThere} onAnswer={leave} onClose={() => setAsked(false)}>
            <p>{words.elsewhereHint(shown)}</p>
            <p className="address">{url}</p>
          </Ask>
        </Part>
      )}
    </>
  );
}

function Person({ id, guild }: { id: Id; guild: Id | undefined }) {
  const name = useValue(() => namesIn(guild).user(id), [id, guild]);
  const isMe = useValue(() => client.store.me.get()?.id === id, [id]);
  return (
    <button type="button" className={isMe ? "mention me-too" : "mention"} {...personButton(id, guild)}>
      {`@${name}`}
    </button>
  );
}

function Role({ id, guild }: { id: Id; guild: Id | undefined }) {
  const name = useValue(() => namesIn(guild).role(id), [id, guild]);
  const isMine = useValue(() => {
    const me = client.store.me.get()?.id;
    return !!guild && !!me && client.store.members(guild).get(me)?.roles.includes(id) === true;
  }, [id, guild]);
  return <span className={isMine ? "mention me-too" : "mention"}>{`@${name}`}</span>;
}

function ChannelLink({ id, message }: { id: Id; message?: Id | undefined }) {
  const channel = useValue(() => client.store.channels.get(id), [id]);
  const name = useValue(() => namesIn(undefined).channel(id), [id]);
  const words = useWords(markdownWords);
  if (!channel) return <span className="mention">{`#${name}`}</span>;
  return (
    <Link className="mention" to={channelAddress(channel, message)}>
      {message ? `#${name} › ${words.message}` : `#${name}`}
    </Link>
  );
}

export function CustomEmoji({ id, name }: { id: Id; name: string }) {
  return <img className="custom" src={`/emojis/${id}.webp`} alt={`:${name}:`} title={`:${name}:`} draggable={false} />;
}

function Moment({ seconds, style }: { seconds: number; style: string }) {
  const text = useValue(() => written(seconds, style), [seconds, style]);
  const date = new Date(seconds * 1000);
  if (Number.isNaN(date.getTime())) return text;
  return (
    <time dateTime={date.toISOString()} title={fullDate(date.getTime())}>
      {text}
    </time>
  );
}
