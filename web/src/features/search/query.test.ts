import assert from "node:assert/strict";
import test from "node:test";
import { idAt } from "../../core/model/ids";
import { highlightPattern, parametersOf, UnknownValue } from "./query";

const ids: Record<string, string[]> = { ada: ["1"], "notice board": ["2"] };
const read = async (text: string) => Object.fromEntries(await parametersOf(text, async (_, name) => ids[name] ?? []));

test("filters leave the text, and phrases and links stay", async () => {
  assert.deepEqual(await read('From: @Ada "in: time" in:"Notice board" https://a.b has:link'), {
    content: '"in: time" https://a.b',
    author_id: "1",
    channel_id: "2",
    has: "link",
  });
});

test("before and after leave their own day out", async () => {
  const [first, next] = [new Date(2024, 1, 29), new Date(2024, 2, 1)].map((day) => idAt(day.getTime()));
  assert.deepEqual(await read("before:2024-02-29 after:2024-02"), { content: "", max_id: first, min_id: next });
  assert.deepEqual(await read("during:2024-2-29"), { content: "", min_id: first, max_id: next });
});

test("a value that means nothing is refused", async () => {
  for (const text of ["from:bob", "has:cake", "before:2023-02-29", "after:01/02/2024", "pinned:"]) {
    assert.ok((await read(text).catch((error: unknown) => error)) instanceof UnknownValue, text);
  }
});

test("forms of the wanted words are highlighted", () => {
  const text = "Two paddles, red boats; I don't know C++ or C. Schwimmwesten 明日は東京へ";
  const marked = (search: string) => text.match(highlightPattern(search) ?? /$^/) ?? [];
  assert.deepEqual(marked("paddling dont c++ schwimm* 東京"), ["paddles", "don't", "C++", "Schwimmwesten", "東京"]);
  assert.deepEqual(marked('red -boat -"two paddles" from:know "paddle" ?!'), ["red"]);
});
