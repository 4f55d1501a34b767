import { parseInline } from "./inline";
import type { Block } from "./tokens";

const maxListDepth = 8;

const heading = /^(#{1,3}) +(?=\S)/;
const subtext = /^-# +(?=\S)/;
const listMarker = /^( {0,40})(?:[-*+]|(\d{1,9})[.)]) +(?=\S)/;

/** Parses Markdown into blocks with their inline tokens. */
export function parseBlocks(text: string): readonly Block[] {
  return new BlockParser(text, true).read();
}

/** Each kind of line is a state: it takes the lines that belong to it, and leaves the reader at the next one. */
class BlockParser {
  readonly #text: string;
  readonly #quotes: boolean;
  #at = 0;
  readonly #blocks: Block[] = [];
  /** Lines that are nothing special, and belong to one paragraph. */
  #plain: string[] = [];
  /** No fence is closed any more from here on. */
  #unfenced = false;

  constructor(text: string, quotes: boolean) {
    this.#text = text;
    this.#quotes = quotes;
  }

  read(): readonly Block[] {
    while (this.#at < this.#text.length) {
      if (!this.#quote() && !this.#heading() && !this.#list()) this.#line();
    }
    this.#paragraph();
    return this.#blocks;
  }

  /** `> ` quotes a line, `>>> ` all that follows. Quotes hold no quotes. */
  #quote(): boolean {
    if (!this.#quotes) return false;
    let inside = "";
    if (this.#text.startsWith(">>> ", this.#at)) {
      inside = this.#text.slice(this.#at + 4);
      this.#at = this.#text.length;
    } else {
      const lines = [];
      while (this.#text.startsWith("> ", this.#at)) lines.push(this.#take().slice(2));
      if (lines.length === 0) return false;
      inside = lines.join("\n");
    }
    this.#put({ type: "quote", inside: new BlockParser(inside, false).read() });
    return true;
  }

  #heading(): boolean {
    const line = this.#peek();
    const [mark, signs] = heading.exec(line) ?? subtext.exec(line) ?? [];
    if (!mark) return false;
    this.#take();
    const inside = parseInline(line.slice(mark.length).trimEnd());
    if (signs) this.#put({ type: "heading", level: signs.length as 1 | 2 | 3, inside });
    else this.#put({ type: "subtext", inside });
    return true;
  }

  /** Points or numbers, with what is indented below them. */
  #list(): boolean {
    const entries: Entry[] = [];
    for (;;) {
      const line = this.#peek();
      const [mark, indent = "", number] = listMarker.exec(line) ?? [];
      const last = entries.at(-1);
      if (mark) {
        if (entries.length === 0 && subtext.test(line)) break;
        entries.push({ indent: indent.length, number, lines: [line.slice(mark.length)] });
      } else if (last && /^ {2,}\S/.test(line)) {
        last.lines.push(line.trimStart());
      } else break;
      this.#take();
    }
    if (entries.length === 0) return false;
    this.#put(...lists(entries));
    return true;
  }

  /** A line of text. Code in a fence may begin and end within it. */
  #line(): void {
    const line = this.#peek();
    const fence = this.#unfenced ? -1 : line.indexOf("```");
    if (fence < 0) {
      this.#plain.push(this.#take());
      return;
    }
    const start = this.#at + fence + 3;
    const end = this.#text.indexOf("```", start);
    if (end < 0 || this.#text.slice(start, end).trim() === "") {
      this.#unfenced = end < 0;
      this.#plain.push(this.#take());
      return;
    }
    if (fence > 0) this.#plain.push(line.slice(0, fence));
    const [, language = "", text = ""] =
      /^(?:([\w+#.-]{1,30})?\n+)?([\s\S]*)$/.exec(this.#text.slice(start, end)) ?? [];
    this.#put({ type: "fence", language: language.toLowerCase(), text: text.replace(/\n+$/, "") });
    this.#at = end + 3;
    if (this.#text[this.#at] === "\n") this.#at += 1;
  }

  #put(...blocks: readonly Block[]): void {
    this.#paragraph();
    this.#blocks.push(...blocks);
  }

  #paragraph(): void {
    const text = this.#plain.join("\n");
    if (text.trim() !== "") this.#blocks.push({ type: "paragraph", inside: parseInline(text) });
    this.#plain = [];
  }

  #peek(): string {
    const end = this.#text.indexOf("\n", this.#at);
    return this.#text.slice(this.#at, end < 0 ? undefined : end);
  }

  #take(): string {
    const line = this.#peek();
    this.#at += line.length + 1;
    return line;
  }
}

interface Entry {
  readonly indent: number;
  readonly number: string | undefined;
  readonly lines: string[];
}

/** Entries that are indented further belong to the one before them. A list ends where points turn to numbers. */
function lists(entries: readonly Entry[], depth = 1): Block[] {
  const all: { start: number | undefined; items: Block[][] }[] = [];
  for (let index = 0; index < entries.length; ) {
    const entry = entries[index] as Entry;
    let end = index + 1;
    while (depth < maxListDepth && (entries[end]?.indent ?? -1) > entry.indent) end += 1;
    const item: Block[] = [{ type: "paragraph", inside: parseInline(entry.lines.join("\n")) }];
    if (end > index + 1) item.push(...lists(entries.slice(index + 1, end), depth + 1));
    const list = all.at(-1);
    if (list && (list.start === undefined) === (entry.number === undefined)) list.items.push(item);
    else all.push({ start: entry.number === undefined ? undefined : Number(entry.number), items: [item] });
    index = end;
  }
  return all.map(({ start, items }) => ({ type: "list", start, items }));
}
