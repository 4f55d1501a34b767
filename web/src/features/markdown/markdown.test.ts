import assert from "node:assert/strict";
import test from "node:test";
import { random } from "../../../test/random";
import { builtIns } from "../../core/outbox/built-in";
import { parseBlocks } from "./blocks";
import { isEmojiOnly } from "./emoji-only";
import { excerpt } from "./excerpt";
import { parseInline, plainText } from "./inline";
import type { Block, Inline } from "./tokens";

/** Tokens as a short text: `<b>bold</b>`. Only tests write such texts. */
function shown(tokens: readonly Inline[]): string {
  const tags = { strong: "b", em: "i", underline: "u", strike: "s", spoiler: "x" };
  return tokens
    .map((token) => {
      switch (token.type) {
        case "text":
          return token.text;
        case "code":
          return `<c>${token.text}</c>`;
        case "link":
          return shown(token.inside) === token.url
            ? `<a>${token.url}</a>`
            : `<a ${token.url}${token.asks ? " asks" : ""}>${shown(token.inside)}</a>`;
        case "everyone":
          return `<@ ${token.text}>`;
        case "emoji":
          return `<${token.animated ? "moving " : ""}${token.name} ${token.id}>`;
        case "time":
          return `<time ${token.seconds} ${token.style}>`;
        case "user":
        case "role":
        case "channel":
          return `<${token.type} ${token.id}>`;
        default:
          return `<${tags[token.type]}>${shown(token.inside)}</${tags[token.type]}>`;
      }
    })
    .join("");
}

function page(blocks: readonly Block[]): string {
  return blocks
    .map((block) => {
      switch (block.type) {
        case "fence":
          return `[${block.language}: ${block.text}]`;
        case "quote":
          return `> (${page(block.inside)})`;
        case "list":
          return `${block.start ?? "-"} (${block.items.map(page).join("; ")})`;
        case "heading":
          return `h${block.level} ${shown(block.inside)}`;
        case "subtext":
          return `small ${shown(block.inside)}`;
        default:
          return shown(block.inside);
      }
    })
    .join(" / ");
}

const same = (all: Record<string, string>, read: (text: string) => string) => {
  for (const [text, wanted] of Object.entries(all)) assert.equal(read(text), wanted, text);
};

test("marks as people type them", () => {
  same(
    {
      "**bold** *slanted* _slanted_ __under__ ~~gone~~ ||secret||":
        "<b>bold</b> <i>slanted</i> <i>slanted</i> <u>under</u> <s>gone</s> <x>secret</x>",
      "***both*** ___both___ **b *i* b** *i **b** i*":
        "<i><b>both</b></i> <i><u>both</u></i> <b>b <i>i</i> b</b> <i>i <b>b</b> i</i>",
      "***a** b* and *a **b***": "<i><b>a</b> b</i> and <i>a <b>b</b></i>",
      "**a *b** c*": "<b>a *b</b> c*",
      "**Note: **read this": "<b>Note: </b>read this",
      "|| the end || ~~ no ~~": "<x> the end </x> <s> no </s>",
      "a * b * c, 2*3*4, 2 ** 8": "a * b * c, 2*3*4, 2 ** 8",
      "a_snake_word and a__long__one, _a_b_": "a_snake_word and a__long__one, <i>a_b</i>",
      "**H**ello, __init__": "<b>H</b>ello, <u>init</u>",
      "**over\ntwo lines**": "<b>over\ntwo lines</b>",
      "\\*not\\* \\_this\\_ \\q ¯\\_(ツ)_/¯": "*not* _this_ \\q ¯\\_(ツ)_/¯",
      "*open **and left": "*open **and left",
      "**** |||| ~ | ~~~a~~~ ": "**** |||| ~ | ~~~a~~~ ",
    },
    (text) => shown(parseInline(text)),
  );
});

test("code holds no marks", () => {
  same(
    {
      "`*a*` ``a ` b`` `` ` ``": "<c>*a*</c> <c>a ` b</c> <c>`</c>",
      "*a `b* c`": "*a <c>b* c</c>",
      "a ` b `` c": "a ` b `` c",
      "`https://a.org` `<@1>`": "<c>https://a.org</c> <c><@1></c>",
    },
    (text) => shown(parseInline(text)),
  );
});

test("addresses come first, and whole", () => {
  same(
    {
      "see https://en.wikipedia.org/wiki/Ridge_(mountain)_x_, ok":
        "see <a>https://en.wikipedia.org/wiki/Ridge_(mountain)_x_</a>, ok",
      "(at https://a.org/b_(c)).": "(at <a>https://a.org/b_(c)</a>).",
      "**https://a.org/x** _https://a.org/a_b_": "<b><a>https://a.org/x</a></b> <i><a>https://a.org/a_b</a></i>",
      "is it https://a.org/?q=a*b*c&d=~~e~~?": "is it <a>https://a.org/?q=a*b*c&d=~~e~~</a>?",
      "<https://a.org/b> HTTPS://A.org xhttps://a.org https://":
        "<a>https://a.org/b</a> <a>HTTPS://A.org</a> xhttps://a.org https://",
      "山小屋はhttps://a.org/b。です": "山小屋は<a>https://a.org/b</a>。です",
      "javascript:alert(1) ftp://a.org": "javascript:alert(1) ftp://a.org",
    },
    (text) => shown(parseInline(text)),
  );
});

test("a link with a text of its own, which asks when that names another address", () => {
  same(
    {
      "[the *hut*](https://a.org/b_(c))": "<a https://a.org/b_(c)>the <i>hut</i></a>",
      '[a](<https://a.org>) [b](https://a.org "title") *[c](https://a.org)*':
        "<a https://a.org>a</a> <a https://a.org>b</a> <i><a https://a.org>c</a></i>",
      "[https://bank.example](https://evil.example)": "<a https://evil.example asks>https://bank.example</a>",
      "[www.a.org/x](https://a.org/y) [bank.example](https://a.org)":
        "<a https://a.org/y>www.a.org/x</a> <a https://a.org asks>bank.example</a>",
      "[x](javascript:alert(1)) [](https://a.org) [y] (z)": "[x](javascript:alert(1)) [](<a>https://a.org</a>) [y] (z)",
      "[a [b](https://b.org) c](https://c.org)": "<a https://c.org>a b c</a>",
    },
    (text) => shown(parseInline(text)),
  );
});

test("people, roles, channels, emoji and times", () => {
  same(
    {
      "<@12> <@!12> <@&3> <#4> <:hut:5> <a:snow:6>": "<user 12> <user 12> <role 3> <channel 4> <hut 5> <moving snow 6>",
      "<t:1700000000> <t:1700000000:R> <t:x>": "<time 1700000000 f> <time 1700000000 R> <t:x>",
      "@everyone, @here, me@here": "<@ @everyone>, <@ @here>, me@here",
      "**<@12>**": "<b><user 12></b>",
    },
    (text) => shown(parseInline(text)),
  );
});

test("blocks of lines", () => {
  same(
    {
      "one\n\ntwo": "one\n\ntwo",
      "# Big\n## *Less*\n### small\n#none\n-# tiny": "h1 Big / h2 <i>Less</i> / h3 small / #none / small tiny",
      "> a\n> **b**\nc": "> (a\n<b>b</b>) / c",
      ">>> a\n> b\n# c": "> (a\n> b / h1 c)",
      ">no": ">no",
      "- a\n- b\n  - c\n    more\n- d\n1. e\n2. f": "- (a; b / - (c\nmore); d) / 1 (e; f)",
      "3) three\n* *point*": "3 (three) / - (<i>point</i>)",
      "```js\nlet *a*;\n\n```\nafter": "[js: let *a*;] / after",
      "look: ```one line``` here": "look:  / [: one line] /  here",
      "```\n> - # no\n```": "[: > - # no]",
      "> ```py\n> a\n> ```": "> ([py: a])",
      "``` open": "``` open",
      "``````": "``````",
    },
    (text) => page(parseBlocks(text)),
  );
});

/** All letters that the tokens will show, and how deep they lie in one another. */
function measure(tokens: readonly (Block | Inline)[], depth = 0): number {
  return Math.max(
    depth,
    ...tokens.map((token) => {
      if (token.type === "list") return Math.max(...token.items.map((item) => measure(item, depth + 1)));
      return "inside" in token ? measure(token.inside, depth + 1) : depth;
    }),
  );
}

const pieces =
  "* ** *** _ __ ~~ || ` `` ``` [ ] ]( ( ) < > <@1> <:a:1> @everyone \\ ¯\\_(ツ)_/¯ https://a.org/b_(c) http:// [a](https://b.org) a word 7 é 山 😀 \n # - > >>> 1. -#"
    .split(" ")
    .concat(" ", "  ", "\n\n", "\u0000", "\ud800", "\u202e");

test("any text becomes tokens that lie no deeper than a limit, and none of its letters are made up", () => {
  const any = random(7);
  for (let round = 0; round < 20_000; round += 1) {
    const text = Array.from({ length: any(30) }, () => pieces[any(pieces.length)]).join("");
    const read = parseBlocks(text);
    assert.ok(measure(read) < 90);
    const line = plainText(parseInline(text));
    let at = 0;
    for (const char of line) {
      at = text.indexOf(char, at) + 1;
      assert.ok(at > 0, JSON.stringify([text, line]));
    }
  }
});

test("the cost grows with the length alone: with its square, this test would not end", () => {
  const hard =
    "*|*a |a* |**a |_a|[|](|](https://|[a](https://a|`|` `` |<|http://|http://%|https://a(|- |  - a\n|```|\\|@|> ".split(
      "|",
    );
  for (const piece of [...hard, "|| "]) parseBlocks(piece.repeat(200_000 / piece.length));
  assert.equal(shown(parseInline("*".repeat(2_000))), "*".repeat(2_000));
  assert.ok(measure(parseInline("*a _b ".repeat(1_000) + "c_ d* ".repeat(1_000))) <= 64);
});

test("a text of few emoji is shown big", () => {
  const big = (text: string) => isEmojiOnly(parseBlocks(text));
  assert.deepEqual(["👍", "👩‍🚀 👍🏽 🇩🇪 1️⃣ ❤️", "<:hut:1>\n<a:b:2>"].map(big), [true, true, true]);
  assert.deepEqual(["👍 yes", "1", "©", "", "👍".repeat(28), "> 👍", "`👍`"].map(big), [
    false,
    false,
    false,
    false,
    false,
    false,
    false,
  ]);
});

const names = { user: String, role: String, channel: String, time: String };

test("an excerpt hides a spoiler of any length", () => {
  assert.equal(excerpt(`so ||${"he dies ".repeat(1900)}||`, names), "so ▒▒▒");
  assert.equal(excerpt("a".repeat(1000), names), `${"a".repeat(200)}…`);
});

test("/spoiler hides code fences and escaped bars too", () => {
  for (const text of ["```he dies```", "```js\nhe dies\n```", "he ````` dies `````", "he dies \\|", "`he` dies"]) {
    assert.match(excerpt(builtIns.spoiler(text), names), /^[▒ ]+$/, text);
  }
});
