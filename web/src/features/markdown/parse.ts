// The names of emoji load on first use, so a desktop notification may show a name until then.

import { isEscaped, isInWord, Scanner, shrug } from "./scanner";
import type { Block, GuildPage, Inline, Style } from "./tokens";

/** Returns the emoji that is written `:name:`. */
export type EmojiNames = (name: string) => string | undefined;
export type Within = "heading" | "link";

/**
 * Parses Discord's Markdown in linear time. As on Discord, the rules are tried in order at each position, and what a rule encloses is parsed
 * again, so a mark can hold blocks. `examples.json` keeps the server's `MarkdownParser.swift` in step.
 * `within` parses the text as if it stood in a heading or a link.
 */
export function parseMarkdown(text: string, emoji: EmojiNames = () => undefined, within?: Within): readonly Block[] {
  return paragraphs(new Parser(text, within ? [within] : [], !within, emoji).read(), []);
}

type Token = Block | Inline;
/** The types of the tokens around a text, the outermost first. */
type Path = readonly Token["type"][];

/** Deeper than this, only spoilers enclose anything. */
const maxDepth = 12;
const maxUrlLength = 2_048;

const styles: Readonly<Record<string, Style>> = { "*": "em", _: "em", "**": "strong", __: "underline", "~~": "strike" };
const plain = /[^\n\\*_~|`<[@:hH¯]+/y;
const quoteMarker = / {0,40}>(>>)? /y;
const headingMarker = / {0,40}(#{1,3}|-#) +(?=\S)/y;
const listMarker = /( {0,40})(?:[-*]|(\d{1,9})\.) +(?=\S)/y;
const angled =
  /<(?:(@[!&]?|#)(\d{1,20})|(a?):(\w{1,64}):(\d{1,20})|t:(-?\d{1,13})(?::([tTdDfFsSR]))?|(\/[-_'\p{L}\p{N}\p{M}]{1,32}(?: [-_'\p{L}\p{N}\p{M}]{1,32}){0,2}):\d{1,20}|id:(customize|browse|guide|linked-roles)(?::\d{1,20})?)>/uy;
const angledLink =
  /<(?:(https?:\/\/[^\s<>]{1,2048})|(?:mailto:)?([\w.+-]{1,64}@[a-z\d-]{1,63}\.[a-z\d.-]{1,190})|(?:tel:)?(\+\d[\d ()-]{4,30}))>/iy;
/** An address ends at space, angles, backticks, a spoiler, and the punctuation of scripts that set no space after it. */
const bareUrl = /https?:\/\/(?![/?#])(?:[^\s<>`|\u3000-\u303f\uff00-\uff20]|\|(?!\|))+/iy;
const emojiName = /:([a-z\d_+-]{1,64}):(?::skin-tone-([1-5]):)?/y;
// biome-ignore lint/suspicious/noControlCharactersInRegex: a terminal's codes begin with Escape
export const ansiCode = /\x1b\[([\d;]*)m/g;

class Parser {
  readonly #text: string;
  readonly #path: Path;
  readonly #beginsLine: boolean;
  readonly #emoji: EmojiNames;
  readonly #scanner: Scanner;
  readonly #tokens: Token[] = [];
  /** The text since the last token. */
  #plain = "";
  #at = 0;
  #emojiEnd = -1;

  constructor(text: string, path: Path, beginsLine: boolean, emoji: EmojiNames) {
    this.#text = text;
    this.#path = path;
    this.#beginsLine = beginsLine;
    this.#emoji = emoji;
    this.#scanner = new Scanner(text);
  }

  read(): Token[] {
    while (this.#at < this.#text.length) {
      const mayBeBlock = this.#isAtLineStart() && this.#path.length < maxDepth && !this.#path.includes("link");
      if (mayBeBlock && (this.#quote() || this.#heading() || this.#list())) continue;
      if (!this.#inline()) this.#keep(this.#match(plain)?.[0].length ?? 1);
    }
    this.#flush();
    return this.#tokens;
  }

  /** `> ` quotes a line, `>>> ` all that follows. Quotes hold no quotes. */
  #quote(): boolean {
    const marker = !this.#path.includes("quote") && this.#match(quoteMarker);
    if (!marker) return false;
    let end = marker[1] ? this.#text.length : this.#scanner.lineEnd(this.#at);
    while (this.#match(/ {0,40}> /y, end + 1)) end = this.#scanner.lineEnd(end + 1);
    const lines = this.#text.slice(this.#at + marker[0].length, end);
    const inside = this.#blocks(marker[1] ? lines : lines.replace(/\n {0,40}> /g, "\n"), "quote");
    return this.#put(end, [{ type: "quote", inside }]);
  }

  #heading(): boolean {
    const [marker, signs = ""] = this.#match(headingMarker) ?? [];
    if (!marker) return false;
    const end = this.#scanner.lineEnd(this.#at);
    const line = this.#inner(this.#text.slice(this.#at + marker.length, end).trimEnd(), "heading");
    const kind = signs === "-#" ? ({ type: "subtext" } as const) : ({ type: "heading", level: signs.length } as const);
    return this.#put(
      end,
      grouped(line, (run) => ({ ...kind, inside: styled(run, this.#path) })),
    );
  }

  /** An item has the lines that are indented further than its marker. A list ends where points turn to numbers. */
  #list(): boolean {
    let marker = this.#match(listMarker);
    if (!marker) return false;
    const number = marker[2];
    const items: Block[][] = [];
    let end = this.#at;
    while (marker && !marker[2] === !number) {
      const start = marker.index + marker[0].length;
      end = this.#scanner.lineEnd(start);
      for (;;) {
        const gap = this.#match(/[\n ]*/y, end)?.[0] ?? "";
        if (gap.length - gap.lastIndexOf("\n") - 1 <= (marker[1] ?? "").length) break;
        end = this.#scanner.lineEnd(end + gap.length);
      }
      items.push(this.#blocks(unindented(this.#text.slice(start, end)), "list"));
      marker = this.#match(listMarker, end + 1);
    }
    return this.#put(end, [{ type: "list", start: number ? Number(number) : undefined, items }]);
  }

  #inline(): boolean {
    const text = this.#text;
    const at = this.#at;
    const sign = text.charAt(at);
    switch (sign) {
      case "\\":
        if (!isEscaped(text[at + 1])) return false;
        this.#at += 1;
        return this.#keep(1);
      // The one thing that everybody types with a backslash and means to see it.
      case "¯":
        return text.startsWith(shrug, at) && this.#keep(shrug.length);
      case "*":
      case "_":
      case "~":
        return this.#style();
      case "|":
        return this.#spoiler();
      case "`":
        return this.#code();
      case "<":
        return this.#angled() || this.#angledLink();
      case "[":
        return this.#maskedLink();
      case ":":
        return this.#namedEmoji();
      case "@": {
        const word = !isInWord(text[at - 1]) && this.#match(/@(everyone|here)/y)?.[0];
        return !!word && this.#put(at + word.length, [{ type: "everyone", text: word }]);
      }
      default:
        return (sign === "h" || sign === "H") && this.#bareLink();
    }
  }

  /** A row of more than three marks is a line or a blank. */
  #style(): boolean {
    const at = this.#at;
    const count = this.#scanner.run(at);
    if (count > 3 || this.#path.length >= maxDepth) return this.#keep(count);
    const { mark = "", end } = this.#scanner.style(at) ?? {};
    const type = styles[mark];
    if (!end || !type) return false;
    return this.#put(
      end + mark.length,
      grouped(this.#enclosed(mark.length, end, type), (inside) => ({ type, inside })),
    );
  }

  #spoiler(): boolean {
    const end = !this.#path.includes("spoiler") && this.#scanner.spoilerEnd(this.#at);
    if (!end) return false;
    const inside = this.#enclosed(2, end, "spoiler");
    return this.#put(end + 2, [
      inside.some(isBlock)
        ? { type: "spoilerBlock", inside: paragraphs(inside, this.#path) }
        : { type: "spoiler", inside: inside as Inline[] },
    ]);
  }

  #code(): boolean {
    const end = this.#scanner.codeEnd(this.#at);
    if (!end) return this.#keep(this.#scanner.run(this.#at));
    const count = this.#scanner.run(this.#at, 3);
    const code = this.#text.slice(this.#at + count, end);
    if (count < 3) return this.#put(end + count, [{ type: "code", text: code.trim() || code }]);
    const [head = "", name = ""] = /^(?:([\w+#.-]{1,30})\n(?=\s*\S))?\n*/.exec(code) ?? [];
    const language = name.toLowerCase();
    const source = code.slice(head.length).trimEnd();
    const text = language === "ansi" ? source.replace(ansiCode, "") : source;
    return this.#put(end + 3, [{ type: "fence", language, text, source }]);
  }

  /** People, roles, channels, emoji, times, commands and a community's pages. */
  #angled(): boolean {
    const [whole, sign, id = "", moves, name, emoji = "", seconds, style = "f", command, page] =
      this.#match(angled) ?? [];
    if (!whole) return false;
    let token: Inline;
    if (sign) token = { type: sign === "#" ? "channel" : sign === "@&" ? "role" : "user", id };
    else if (name) token = { type: "emoji", id: emoji, name, animated: moves === "a" };
    else if (seconds) token = { type: "time", seconds: Number(seconds), style };
    else
      token = command
        ? { type: "command", text: command }
        : { type: "page", page: page?.replace("-r", "R") as GuildPage };
    return this.#put(this.#at + whole.length, [token]);
  }

  #angledLink(): boolean {
    const [whole, web, mail, phone = ""] = this.#match(angledLink) ?? [];
    if (!whole || (web && !isWebUrl(web))) return false;
    const url = web ?? (mail ? `mailto:${mail}` : `tel:${phone.replace(/[ ()-]/g, "")}`);
    return this.#link(this.#at + whole.length, url, [{ type: "text", text: web ?? mail ?? phone }]);
  }

  /** A bare URL, with its underscores and brackets but without trailing punctuation. */
  #bareLink(): boolean {
    const found = !/[a-z\d]/i.test(this.#text[this.#at - 1] ?? "") && this.#match(bareUrl)?.[0];
    if (!found) return false;
    let unopened = found.split(")").length - found.split("(").length;
    let length = found.length;
    for (; ; length -= 1) {
      const last = found.charAt(length - 1);
      if (last === ")" && unopened > 0) unopened -= 1;
      else if (!/[.,:;!?'"\]]/.test(last)) break;
    }
    const url = found.slice(0, length);
    // Text that only looked like an address is no place for marks either.
    return isWebUrl(url) ? this.#link(this.#at + length, url, [{ type: "text", text: url }]) : this.#keep(found.length);
  }

  /** `[label](address)`, `[label](<address>)` or `[label](address "title")`. */
  #maskedLink(): boolean {
    const text = this.#text;
    const close = this.#path.length < maxDepth && this.#scanner.bracketEnd(this.#at);
    if (!close || close === this.#at + 1 || text[close + 1] !== "(") return false;
    let end = close + 2;
    for (let depth = 0; /\S/.test(text[end] ?? "") && (text[end] !== ")" || depth > 0); end += 1) {
      // So that no text is searched twice.
      if (text.startsWith("](", end)) return false;
      depth += text[end] === "(" ? 1 : text[end] === ")" ? -1 : 0;
    }
    const url = text.slice(close + 2, end).replace(/^<(.*)>$/, "$1");
    const rest = this.#match(/(?: "[^"\n]{0,300}")?\)/y, end)?.[0];
    if (!rest || !isWebUrl(url)) return false;
    return this.#link(end + rest.length, url, this.#inner(text.slice(this.#at + 1, close), "link"));
  }

  /** A link within a link is its text. */
  #link(end: number, url: string, label: Token[]): true {
    const isInner = this.#path.includes("link");
    return this.#put(end, isInner ? label : grouped(label, (inside) => ({ type: "link", url, inside })));
  }

  #namedEmoji(): boolean {
    const [whole, name = "", tone] = this.#match(emojiName) ?? [];
    if (!whole) return false;
    const end = this.#at + whole.length;
    const around = (this.#at === this.#emojiEnd ? " " : this.#text.charAt(this.#at - 1)) + this.#text.charAt(end);
    // `root:x:0` and `std::x::new` hold no emoji.
    const emoji = !/^(\w\w|::)$/.test(around) && this.#emoji(tone ? `${name}_tone${tone}` : name);
    if (!emoji) return false;
    this.#emojiEnd = end;
    return this.#put(end, [{ type: "text", text: emoji }]);
  }

  /** What stands between two marks. It can begin with a block if the marks have their lines to themselves. */
  #enclosed(markLength: number, end: number, type: Token["type"]): Token[] {
    const text = this.#text.slice(this.#at + markLength, end);
    const endsLine = text.includes("\n") || (this.#text[end + markLength] ?? "\n") === "\n";
    return this.#inner(text, type, endsLine && this.#isAtLineStart());
  }

  #blocks(text: string, type: Token["type"]): Block[] {
    return paragraphs(this.#inner(text, type, true), this.#path);
  }

  #inner(text: string, type: Token["type"], beginsLine = false): Token[] {
    return new Parser(text, [...this.#path, type], beginsLine, this.#emoji).read();
  }

  #isAtLineStart(): boolean {
    return this.#at === 0 ? this.#beginsLine : this.#text[this.#at - 1] === "\n";
  }

  #match(pattern: RegExp, at = this.#at): RegExpExecArray | null {
    pattern.lastIndex = at;
    return pattern.exec(this.#text);
  }

  /** Takes characters as plain text. */
  #keep(count: number): true {
    this.#plain += this.#text.slice(this.#at, this.#at + count);
    this.#at += count;
    return true;
  }

  /** Adds tokens for the text up to `end`. A block takes the space before it and the line break after it. */
  #put(end: number, tokens: readonly Token[]): true {
    this.#at = end;
    for (const token of tokens) {
      if (token.type === "text") this.#plain += token.text;
      else {
        if (isBlock(token)) this.#plain = this.#plain.trimEnd();
        this.#flush();
        this.#tokens.push(token);
      }
    }
    const last = tokens.at(-1);
    if (last && isBlock(last) && this.#text[end] === "\n") this.#at += 1;
    return true;
  }

  #flush(): void {
    if (this.#plain) this.#tokens.push({ type: "text", text: this.#plain });
    this.#plain = "";
  }
}

const blockTypes: Path = ["paragraph", "heading", "subtext", "fence", "quote", "spoilerBlock", "list"];
const isBlock = (token: Token): token is Block => blockTypes.includes(token.type);

/** Wraps each run of inline tokens, and leaves the blocks between them as they are. */
function grouped<T>(tokens: readonly Token[], wrap: (run: Inline[]) => T): (T | Block)[] {
  const all: (T | Block)[] = [];
  let run: Inline[] = [];
  for (const token of [...tokens, undefined]) {
    if (token && !isBlock(token)) run.push(token);
    else {
      if (run.length > 0) all.push(wrap(run));
      if (token) all.push(token);
      run = [];
    }
  }
  return all;
}

function paragraphs(tokens: readonly Token[], path: Path): Block[] {
  return grouped(tokens, (run): Block[] =>
    run.every((token) => token.type === "text" && !token.text.trim())
      ? []
      : [{ type: "paragraph", inside: styled(run, path) }],
  ).flat();
}

/** A style around a block applies to each of its lines. */
function styled(run: Inline[], path: Path): Inline[] {
  const around = path.filter((type): type is Style => Object.values<string>(styles).includes(type));
  return around.reduceRight<Inline[]>((inside, type) => [{ type, inside }], run);
}

/** Removes the indentation that all lines after the first have in common. */
function unindented(text: string): string {
  let least = Infinity;
  for (const [indent] of text.matchAll(/\n *(?=[^\n ])/g)) least = Math.min(least, indent.length - 1);
  return text.replace(/\n( *)/g, (_, indent: string) => `\n${indent.slice(least)}`);
}

function isWebUrl(text: string): boolean {
  return text.length <= maxUrlLength && /^https?:\/\/[^/?#\s]/i.test(text) && URL.canParse(text);
}
