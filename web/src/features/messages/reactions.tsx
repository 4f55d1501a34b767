import { useState } from "react";
import { messageWords } from "words/message";
import type { Emoji, Id, Message, Reaction, User } from "../../core/model/types";
import { client } from "../../core/start";
import { lazily, Part } from "../../ui/boundary";
import { open } from "../../ui/dialog-host";
import { longPress } from "../../ui/press";
import { useWords } from "../../ui/strings";
import { useValue } from "../../ui/value";
import { Glyph } from "../emoji/glyph";
import { useRoom } from "./channel-context";

export const keyOf = ({ id, name }: Emoji) => (id ? `${name}:${id}` : name);
const Reactors = lazily(() => import("./lazy").then((later) => later.Reactors));

/** So many names fit into a tip. */
const mostNames = 5;

export function Reactions({ message }: { message: Message }) {
  return (
    <div className="reactions">
      {message.reactions?.map((reaction) => (
        <ReactionButton key={keyOf(reaction.emoji)} message={message} reaction={reaction} />
      ))}
    </div>
  );
}

/** Who has reacted so. The number is part of the question: when it changes, the answer does. */
export function reactors(message: Message, { emoji, count }: Reaction): readonly User[] | undefined {
  const key = keyOf(emoji);
  const path = `/channels/${message.channel_id}/messages/${message.id}/reactions/${encodeURIComponent(key)}`;
  return client.queries.answer(`reactions/${message.id}/${key}/${count}`, (signal) =>
    client.api.get<User[]>(path, { limit: 100 }, signal),
  ).data;
}

/** One kind of reaction. A press adds or takes back one's own; the pointer on it tells whose they are, and so does a finger that rests. */
function ReactionButton({ message, reaction }: { message: Message; reaction: Reaction }) {
  const room = useRoom();
  const words = useWords(messageWords);
  const [isAsked, setAsked] = useState(false);
  const openAll = () =>
    open((close) => (
      <Part>
        <Reactors message={message} guild={room.guild} onClose={close} />
      </Part>
    ));
  const press = longPress(openAll);
  const name = reaction.emoji.id ? `:${reaction.emoji.name}:` : reaction.emoji.name;
  const who = useValue(() => {
    const users = isAsked ? reactors(message, reaction) : undefined;
    if (!users || users.length === 0) return undefined;
    const names = users.slice(0, mostNames).map(({ id, username }) => nameOf(id, username, room.guild));
    const { count } = reaction;
    if (count > names.length) names.push(words.others(count - names.length));
    return words.reactedBy({ names, count, emoji: name });
  }, [isAsked, message, reaction, room.guild, words, name]);
  return (
    <button
      {...press}
      type="button"
      aria-pressed={reaction.me}
      aria-label={words.reaction({ emoji: name, count: reaction.count })}
      data-tip={who ?? words.reaction({ emoji: name, count: reaction.count })}
      onPointerEnter={() => setAsked(true)}
      onFocus={() => setAsked(true)}
      onClick={() => client.outbox.react(message, keyOf(reaction.emoji), !reaction.me)}
    >
      <Glyph emoji={keyOf(reaction.emoji)} />
      <span>{reaction.count}</span>
    </button>
  );
}

export function nameOf(id: Id, username: string, guild: Id | undefined): string {
  return client.store.users.get(id) ? client.store.nameOf(id, guild) : username;
}
