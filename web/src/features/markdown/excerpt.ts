import { blocks } from "./blocks";
import type { Block, Inline } from "./tokens";

/** The names of what a text mentions. */
export interface Names {
  user(id: string): string;
  role(id: string): string;
  channel(id: string): string;
  time(seconds: number, style: string): string;
}

/** Returns a text on one line and without markup: for answers, notices and screen readers. Spoilers stay hidden. */
export function brief(text: string, names: Names, longest = 200): string {
  const said = blocks(text.slice(0, longest * 4))
    .map((block) => sayBlock(block, names))
    .join(" ")
    .replace(/\s+/g, " ")
    .trim();
  if (said.length <= longest) return said;
  // Not between the halves of a character.
  const end = /[\ud800-\udbff]/.test(said[longest - 1] ?? "") ? longest - 1 : longest;
  return `${said.slice(0, end)}…`;
}

function sayBlock(block: Block, names: Names): string {
  if (block.type === "fence") return block.text;
  if (block.type === "quote") return block.inside.map((inner) => sayBlock(inner, names)).join(" ");
  if (block.type === "list")
    return block.items.map((item) => item.map((inner) => sayBlock(inner, names)).join(" ")).join(", ");
  return say(block.inside, names);
}

function say(tokens: readonly Inline[], names: Names): string {
  return tokens
    .map((token) => {
      switch (token.type) {
        case "user":
          return `@${names.user(token.id)}`;
        case "role":
          return `@${names.role(token.id)}`;
        case "channel":
          return `#${names.channel(token.id)}`;
        case "emoji":
          return `:${token.name}:`;
        case "time":
          return names.time(token.seconds, token.style);
        case "spoiler":
          return "▒▒▒";
        default:
          return "inside" in token ? say(token.inside, names) : token.text;
      }
    })
    .join("");
}
