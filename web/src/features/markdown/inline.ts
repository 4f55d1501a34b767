import type { Inline } from "./tokens";

/**
 * Parses Discord's inline Markdown in linear time. As in micromark, each construct is a state that is tried at its first character; if it
 * fails, the character is plain text.
 */
export function parseInline(text: string): readonly Inline[] {
  return new InlineParser(text).read();
}

type Mark = "*" | "_" | "~" | "|";

/** Marks, or a bracket, that wait for their counterpart. Until it comes they are text, at `place` among the tokens. */
interface Open {
  readonly kind: Mark | "[";
  readonly place: number;
  count: number;
}

/** Bounds the nesting depth. The oldest open mark is dropped first. */
const maxOpenMarks = 64;
const maxUrlLength = 2_048;

const plain = /[^\\*_~|`<[\]@hH¯]+/y;
const escaped = /[!-/:-@[-`{-~]/;
const wordCharacter = /[\p{L}\p{N}_]/u;
const whitespace = /\s/;
const shrug = "¯\\_(ツ)_/¯";
/** The tokens in angle brackets: people, roles, channels, emoji, times. All of them are short. */
const angled =
  /<(?:@!?(\d{1,20})|@&(\d{1,20})|#(\d{1,20})|(a?):(\w{1,64}):(\d{1,20})|t:(-?\d{1,13})(?::([tTdDfFsSR]))?)>/y;
const wrapped = /<(https?:\/\/[^\s<>]{1,2048})>/iy;
const beginning = /https?:\/\/[^\s<>/?#]/iy;
/** The characters that end an address: space, angles, backticks, and the punctuation of scripts that set no space after it. */
const beyond = /[\s<>`\u3000-\u303f\uff00-\uff20]/;
const destination = /\(<?https?:\/\//iy;
const title = /(?:\s+"[^"\n]{0,300}")?\)/y;

class InlineParser {
  readonly #text: string;
  #at = 0;
  /** Where the text begins that has no token yet. */
  #from = 0;
  readonly #tokens: Inline[] = [];
  readonly #open: Open[] = [];
  /** Backticks of these numbers have no counterpart further on. */
  readonly #unclosed = new Set<number>();

  readonly #states: Readonly<Record<string, () => boolean>> = {
    "\\": () => this.#escape(),
    "*": () => this.#marks("*"),
    _: () => this.#marks("_"),
    "~": () => this.#marks("~"),
    "|": () => this.#marks("|"),
    "`": () => this.#code(),
    "<": () => this.#angle(),
    "[": () => this.#labelStart(),
    "]": () => this.#labelEnd(),
    "@": () => this.#everyone(),
    h: () => this.#autolink(),
    H: () => this.#autolink(),
    "¯": () => this.#shrug(),
  };

  constructor(text: string) {
    this.#text = text;
  }

  read(): readonly Inline[] {
    while (this.#at < this.#text.length) {
      plain.lastIndex = this.#at;
      if (plain.test(this.#text)) this.#at = plain.lastIndex;
      const state = this.#states[this.#text[this.#at] ?? ""];
      if (state && !state()) this.#at += 1;
    }
    this.#flush();
    return mergeText(this.#tokens);
  }

  /** `\*` is an asterisk. */
  #escape(): boolean {
    const next = this.#text[this.#at + 1];
    if (next === undefined || !escaped.test(next)) return false;
    this.#flush();
    this.#from = this.#at + 1;
    this.#at += 2;
    return true;
  }

  /** The one thing that everybody types with a backslash and means to see it. */
  #shrug(): boolean {
    if (!this.#text.startsWith(shrug, this.#at)) return false;
    this.#at += shrug.length;
    return true;
  }

  #marks(kind: Mark): boolean {
    const start = this.#at;
    let end = start;
    while (this.#text[end] === kind) end += 1;
    let count = end - start;
    this.#at = end;
    // Two bars or tildes are a mark, other numbers are not; asterisks and underscores are marks up to three.
    const isPair = kind === "~" || kind === "|";
    if (isPair ? count !== 2 : count > 3) return true;
    const before = this.#text[start - 1] ?? " ";
    const after = this.#text[end] ?? " ";
    // `a_snake_word` and `2*3*4` are words.
    if (kind === "_" && wordCharacter.test(before) && wordCharacter.test(after)) return true;
    if (count === 1 && /\d/.test(before) && /\d/.test(after)) return true;
    // A mark leans on its text. A double one may have space around it, as people leave it there by mistake.
    const isDouble = count > 1;
    const closes =
      !whitespace.test(before) || (isDouble && this.#open.some((open) => open.kind === kind && open.count > 1));
    const opens = !whitespace.test(after) || isDouble;

    this.#flush(start);
    this.#from = end;
    while (count > 0 && closes && !(kind === "_" && wordCharacter.test(after))) {
      const opener = this.#match(kind, count);
      if (!opener) break;
      count -= this.#wrap(opener, kind, count);
    }
    if (count > 0 && opens && !(kind === "_" && wordCharacter.test(before))) this.#wait(kind, count);
    else this.#tokens.push({ type: "text", text: kind.repeat(count) });
    return true;
  }

  /** Closes marks that wait; answers how many of the closing ones it took. */
  #wrap(opener: Open, kind: Mark, count: number): number {
    const taken = Math.min(2, count, opener.count);
    const inside = mergeText(this.#tokens.splice(opener.place + 1));
    opener.count -= taken;
    if (opener.count > 0) {
      this.#tokens[opener.place] = { type: "text", text: kind.repeat(opener.count) };
    } else {
      this.#tokens.pop();
      this.#open.pop();
    }
    this.#tokens.push({ type: meaning(kind, taken), inside });
    return taken;
  }

  #wait(kind: Open["kind"], count: number): void {
    if (this.#open.length === maxOpenMarks) this.#open.shift();
    this.#open.push({ kind, count, place: this.#tokens.length });
    this.#tokens.push({ type: "text", text: kind.repeat(count) });
  }

  /** Finds the opener for this closer: one with as many marks if there is one, else the nearest. Openers after it stay unmatched. */
  #match(kind: Open["kind"], count: number): Open | undefined {
    let place = this.#open.findLastIndex((open) => open.kind === kind && open.count === count);
    if (place < 0) place = this.#open.findLastIndex((open) => open.kind === kind);
    if (place < 0) return undefined;
    this.#open.length = place + 1;
    return this.#open[place];
  }

  #waits(kind: string): boolean {
    return this.#open.some((open) => open.kind === kind);
  }

  #code(): boolean {
    const start = this.#at;
    let end = start;
    while (this.#text[end] === "`") end += 1;
    const count = end - start;
    this.#at = end;
    if (count > 2 || this.#unclosed.has(count)) return true;
    let close = end;
    for (;;) {
      close = this.#text.indexOf("`", close);
      if (close < 0) {
        this.#unclosed.add(count);
        return true;
      }
      let last = close;
      while (this.#text[last] === "`") last += 1;
      if (last - close === count) break;
      close = last;
    }
    const text = this.#text.slice(end, close);
    this.#put({ type: "code", text: text.trim() || text }, start, close + count);
    return true;
  }

  #angle(): boolean {
    angled.lastIndex = this.#at;
    const found = angled.exec(this.#text);
    if (found) {
      const [whole, user, role, channel, moves, name, emoji, seconds, style] = found;
      const end = this.#at + whole.length;
      if (user) this.#put({ type: "user", id: user }, this.#at, end);
      else if (role) this.#put({ type: "role", id: role }, this.#at, end);
      else if (channel) this.#put({ type: "channel", id: channel }, this.#at, end);
      else if (name && emoji) this.#put({ type: "emoji", id: emoji, name, animated: moves === "a" }, this.#at, end);
      else this.#put({ type: "time", seconds: Number(seconds), style: style ?? "f" }, this.#at, end);
      return true;
    }
    wrapped.lastIndex = this.#at;
    const url = wrapped.exec(this.#text)?.[1];
    if (!url || !isWebUrl(url)) return false;
    this.#put(link(url), this.#at, this.#at + url.length + 2);
    return true;
  }

  /** A bare URL, with its underscores and brackets but without trailing punctuation. */
  #autolink(): boolean {
    const start = this.#at;
    beginning.lastIndex = start;
    if (/[a-z0-9]/i.test(this.#text[start - 1] ?? " ") || !beginning.test(this.#text)) return false;
    let end = start;
    let brackets = 0;
    for (; end < this.#text.length; end += 1) {
      const char = this.#text[end] ?? " ";
      if (beyond.test(char) || (char === "]" && this.#text[end + 1] === "(" && this.#waits("["))) break;
      if (char === "(") brackets += 1;
      if (char === ")") brackets -= 1;
    }
    const whole = end;
    for (; end > start; end -= 1) {
      const last = this.#text[end - 1] ?? "";
      if (last === ")" && brackets < 0) brackets += 1;
      else if (!/[.,:;!?'"\]]/.test(last) && !(/[*_~|]/.test(last) && this.#waits(last))) break;
    }
    const url = this.#text.slice(start, end);
    if (isWebUrl(url)) this.#put(link(url), start, end);
    // Text that only looked like an address is no place for marks either.
    else this.#at = whole;
    return true;
  }

  #labelStart(): boolean {
    this.#flush();
    this.#wait("[", 1);
    this.#at += 1;
    this.#from = this.#at;
    return true;
  }

  /** `](address)`: what stands since the bracket is a link. */
  #labelEnd(): boolean {
    const target = this.#waits("[") && this.#destination(this.#at + 1);
    if (!target) return false;
    this.#flush();
    const opener = this.#match("[", 1);
    if (!opener || opener.place === this.#tokens.length - 1) return false;
    const inside = mergeText(this.#tokens.splice(opener.place + 1).map(unlinked));
    this.#tokens.pop();
    this.#open.pop();
    const asks = isMisleading(plainText(inside), target.url);
    this.#put({ type: "link", url: target.url, inside, asks }, this.#at, target.end);
    return true;
  }

  /** `(address)`, `(<address>)` or `(address "title")`. */
  #destination(start: number): { url: string; end: number } | undefined {
    destination.lastIndex = start;
    if (!destination.test(this.#text)) return undefined;
    let depth = 0;
    let end = start + 1;
    for (; end < this.#text.length; end += 1) {
      const char = this.#text[end] ?? " ";
      if (whitespace.test(char)) break;
      if (char === "]" && this.#text[end + 1] === "(") return undefined;
      if (char === "(") depth += 1;
      if (char === ")") {
        if (depth === 0) break;
        depth -= 1;
      }
    }
    const url = this.#text.slice(start + 1, end).replace(/^<(.*)>$/, "$1");
    title.lastIndex = end;
    const rest = title.exec(this.#text);
    return rest && isWebUrl(url) ? { url, end: end + rest[0].length } : undefined;
  }

  #everyone(): boolean {
    const word = (["@everyone", "@here"] as const).find((word) => this.#text.startsWith(word, this.#at));
    if (!word || wordCharacter.test(this.#text[this.#at - 1] ?? " ")) return false;
    this.#put({ type: "everyone", text: word }, this.#at, this.#at + word.length);
    return true;
  }

  #put(token: Inline, start: number, end: number): void {
    this.#flush(start);
    this.#tokens.push(token);
    this.#at = end;
    this.#from = end;
  }

  /** Makes a token of the plain text up to here. */
  #flush(end = this.#at): void {
    if (end > this.#from) this.#tokens.push({ type: "text", text: this.#text.slice(this.#from, end) });
    this.#from = end;
  }
}

function meaning(kind: Mark, count: number): "strong" | "em" | "underline" | "strike" | "spoiler" {
  if (kind === "~") return "strike";
  if (kind === "|") return "spoiler";
  if (count === 1) return "em";
  return kind === "*" ? "strong" : "underline";
}

function link(url: string): Inline {
  return { type: "link", url, inside: [{ type: "text", text: url }], asks: false };
}

function isWebUrl(text: string): boolean {
  return text.length <= maxUrlLength && /^https?:\/\/[^/?#\s]/i.test(text) && URL.canParse(text);
}

/** A link within a link is its text. */
function unlinked(token: Inline): Inline {
  if (!("inside" in token)) return token;
  if (token.type === "link") return { type: "text", text: plainText(token.inside) };
  return { ...token, inside: token.inside.map(unlinked) };
}

export function plainText(tokens: readonly Inline[]): string {
  return tokens
    .map((token) => ("inside" in token ? plainText(token.inside) : "text" in token ? token.text : ""))
    .join("");
}

/** Whether a link's text looks like a URL on another host. */
function isMisleading(text: string, url: string): boolean {
  const named = /(?:^|[\s/(@])((?:[\p{L}\p{N}-]{1,63}\.){1,10}\p{L}{2,63})(?=$|[\s/:?#),.!])/u.exec(
    text.slice(0, maxUrlLength),
  )?.[1];
  if (!named) return false;
  const host = new URL(url).hostname.replace(/^www\./, "");
  return named.toLowerCase().replace(/^www\./, "") !== host;
}

function mergeText(tokens: readonly Inline[]): Inline[] {
  const all: Inline[] = [];
  let run: string[] = [];
  const end = () => {
    if (run.length > 0) all.push({ type: "text", text: run.join("") });
    run = [];
  };
  for (const token of tokens) {
    if (token.type === "text") {
      if (token.text) run.push(token.text);
    } else {
      end();
      all.push(token);
    }
  }
  end();
  return all;
}
