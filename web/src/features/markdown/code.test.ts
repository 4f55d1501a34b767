import assert from "node:assert/strict";
import test from "node:test";
import { random } from "../../../test/random";
import { highlight } from "./code";

const shown = (language: string, text: string) =>
  highlight(language, text)
    .filter(({ kind }) => kind)
    .map(({ kind, text }) => `${kind} ${text}`);

test("words, strings, numbers and comments are told apart", () => {
  assert.deepEqual(shown("ts", "const a1 = 'b // c' + 0x1f; // let"), [
    "word const",
    "string 'b // c'",
    "number 0x1f",
    "comment // let",
  ]);
  assert.deepEqual(shown("py", 'def f(): return """a\n#b""" # c'), [
    "word def",
    "word return",
    'string """a\n#b"""',
    "comment # c",
  ]);
  assert.deepEqual(shown("rust", "fn f<'a>(x: &'a str) {}"), ["word fn"]);
  assert.deepEqual(shown("sql", "SELECT 1 -- one"), ["word SELECT", "number 1", "comment -- one"]);
  assert.deepEqual(shown("html", '<b id="x">if</b>'), ["word b", 'string "x"', "word b"]);
  assert.deepEqual(shown("diff", "+a\n b\n-c"), ["added +a\n", "removed -c"]);
  assert.deepEqual(shown("klingon", "if 1"), []);
});

test("the pieces are the whole text, for any text, at a cost that grows with its length alone", () => {
  const any = random(3);
  const parts = [
    '"',
    "'",
    "`",
    '"""',
    "/*",
    "*/",
    "//",
    "#",
    "--",
    "\\",
    "\n",
    " ",
    "if",
    "0x",
    "1e9",
    "<!--",
    "😀",
    "é",
  ];
  for (const language of ["js", "py", "sh", "json", "sql", "lua", "html", "css", "diff", ""]) {
    for (let round = 0; round < 500; round += 1) {
      const text = Array.from({ length: any(40) }, () => parts[any(parts.length)]).join("");
      assert.equal(
        highlight(language, text)
          .map((piece) => piece.text)
          .join(""),
        text,
      );
    }
    for (const part of parts) highlight(language, part.repeat(20_000));
  }
});
