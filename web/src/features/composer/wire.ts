import type { Id } from "../../core/model/types";

/** The names that can be mentioned in a channel, in lower case. */
export interface MentionNames {
  readonly people: ReadonlyMap<string, Id>;
  readonly roles: ReadonlyMap<string, Id>;
  readonly channels: ReadonlyMap<string, Id>;
  readonly emoji: ReadonlyMap<string, { readonly id: Id; readonly animated?: boolean }>;
  /** The character that is written `:name:`. */
  character(name: string): string | undefined;
}

/** Code is sent as it stands. */
const code = /```[\s\S]*?```|``[\s\S]*?``|`[^`\n]+`/g;
const maxNameLength = 100;
const wordCharacter = /[\p{L}\p{N}_]/u;

/** Turns what people type into what is sent: `@ada` into `<@1>`, `#general` into `<#2>`, `:hut:` into `<:hut:3>`. */
export function toWire(text: string, known: MentionNames): string {
  return outsideCode(text, (piece) => encodeMentions(piece, known));
}

/** Changes all pieces of a text that are not code. */
export function outsideCode(text: string, change: (piece: string) => string): string {
  let changed = "";
  let end = 0;
  for (const { 0: found, index } of text.matchAll(code)) {
    changed += change(text.slice(end, index)) + found;
    end = index + found.length;
  }
  return changed + change(text.slice(end));
}

function encodeMentions(text: string, known: MentionNames): string {
  const parts: string[] = [];
  let from = 0;
  for (const { index, 0: sign } of text.matchAll(/[@#:]/g)) {
    if (index < from || wordCharacter.test(text[index - 1] ?? " ") || text[index - 1] === "<") continue;
    const mention = sign === ":" ? emojiAt(text, index, known) : nameAt(text, index, known);
    if (!mention) continue;
    parts.push(text.slice(from, index), mention.sent);
    from = index + mention.length;
  }
  parts.push(text.slice(from));
  return parts.join("");
}

interface Mention {
  readonly sent: string;
  readonly length: number;
}

/** The longest name that stands behind the sign: `#saturday tour` is one, and `@anna` is not `@ann`. */
function nameAt(text: string, at: number, known: MentionNames): Mention | undefined {
  const typed = text.slice(at + 1, at + 1 + maxNameLength).toLowerCase();
  for (let length = typed.length; length > 0; length -= 1) {
    if (wordCharacter.test(typed[length] ?? " ") && wordCharacter.test(typed[length - 1] ?? " ")) continue;
    const sent = mentionOf(text[at] ?? "", typed.slice(0, length), known);
    if (sent) return { sent, length: length + 1 };
  }
  return undefined;
}

function mentionOf(sign: string, name: string, known: MentionNames): string | undefined {
  if (sign === "#") return wrapped("<#", known.channels.get(name));
  return wrapped("<@", known.people.get(name)) ?? wrapped("<@&", known.roles.get(name));
}

function wrapped(opening: string, id: Id | undefined): string | undefined {
  return id && `${opening}${id}>`;
}

function emojiAt(text: string, at: number, known: MentionNames): Mention | undefined {
  const name = /^:([\w+-]{1,64}):/.exec(text.slice(at, at + 66))?.[1];
  if (!name) return undefined;
  const custom = known.emoji.get(name.toLowerCase());
  const sent = custom ? `<${custom.animated ? "a" : ""}:${name}:${custom.id}>` : known.character(name);
  return sent ? { sent, length: name.length + 2 } : undefined;
}

const mentions = /<(@[!&]?|#)(\d+)>|<a?:(\w+):(\d+)>/g;

/** Turns what was sent back into what people type. Whatever would not be sent so again stays as it is. */
export function fromWire(sent: string, known: MentionNames): string {
  const people = byId(known.people);
  const names = { "@": people, "@!": people, "@&": byId(known.roles), "#": byId(known.channels) };
  return outsideCode(sent, (piece) =>
    piece.replace(mentions, (whole, sign: keyof typeof names | undefined, id, emoji, _, at) => {
      const name = sign && names[sign].get(id);
      const typed = sign ? name && `${sign[0]}${name}` : `:${emoji}:`;
      // The surrounding text may turn it into another name: `#saturday` before ` tour`.
      const before = piece.slice(Math.max(0, at - 1), at);
      const after = piece.slice(at + whole.length, at + whole.length + maxNameLength);
      const isSame = typed && encodeMentions(before + typed + after, known).startsWith(before + whole.replace("!", ""));
      return isSame ? typed : whole;
    }),
  );
}

function byId(names: ReadonlyMap<string, Id>): Map<Id, string> {
  return new Map([...names].map(([name, id]) => [id, name]));
}
