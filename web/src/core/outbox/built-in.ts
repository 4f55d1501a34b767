import { silentPrefix } from "./silent";

const append = (emoticon: string) => (text: string) => `${text} ${emoticon}`.trim();
const escapeMarks = (text: string) => text.replace(/\\?(\||`{3,})/g, (_, marks) => marks.replace(/./g, "\\$&"));

/** The slash commands that need no bot. Each makes a message of the text behind its name; an empty one is not sent. */
export const builtIns = {
  me: (text: string) => text && `_${text}_`,
  shrug: append("¯\\_(ツ)_/¯"),
  // Line by line, because a list or heading would end it. So would bars or a code fence, and a backslash would undo its end.
  spoiler: (text: string) => text.replace(/.+/g, (line) => `||${escapeMarks(line).replace(/\\$/, "\\ ")}||`),
  tableflip: append("(╯°□°)╯︵ ┻━┻"),
  unflip: append("┬─┬ノ( º _ ºノ)"),
};

/** Expands `@silent` and the built-in slash commands. */
export function expandBuiltIn(typed: string): { text: string; silent: boolean } {
  const silent = /^@silent\s/.test(typed);
  const text = typed.slice(silent ? silentPrefix.length : 0).trim();
  const [, name = "", rest = ""] = /^\/([a-z]+)(?:\s+(.*))?$/s.exec(text) ?? [];
  return { text: Object.hasOwn(builtIns, name) ? builtIns[name as keyof typeof builtIns](rest) : text, silent };
}

/** Returns the emoji of `+👍` or `+<:name:id>`, in the outbox's format. */
export function parseReaction(content: string): string | undefined {
  const found =
    /^\+(?:<a?:(\w+:\d+)>|((?:\p{RI}{2}|\p{Emoji}\ufe0f\u20e3|\p{ExtPict})(?:\p{EMod}|\ufe0f|\u200d\p{ExtPict})*))$/u.exec(
      content,
    );
  return found?.[1] ?? found?.[2];
}

/** Applies `s/old/new` to `last`. Returns undefined for other content, or if `old` is not found. */
export function applySubstitution(last: string, content: string): string | undefined {
  const [, old, next = ""] = /^s\/([^/\n]+)\/([^/\n]*)\/?$/.exec(content) ?? [];
  if (!old) return undefined;
  // The user sees names, not the ids in mentions and emoji, so a match must not begin inside one.
  for (const { index } of last.matchAll(/<[@#:at][^\s<>]*\d>|./gsu)) {
    if (last.startsWith(old, index))
      return (last.slice(0, index) + next + last.slice(index + old.length)).trim() || undefined;
  }
  return undefined;
}
