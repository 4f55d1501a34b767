import assert from "node:assert/strict";
import test from "node:test";
import { convertEmoticons } from "./emoticons";

test("an emoticon that stands alone becomes an emoji", () => {
  assert.equal(convertEmoticons(":) fine :-( or\n<3 :'-( ;)"), "🙂 fine 🙁 or\n❤️ 😢 😉");
});

test("code, links and parts of words keep their letters", () => {
  const texts = ["`a :) b`", "```\n:)\n```", "https://a.example/:D", "(see this:)", "\\:)", "x <3y", "constructor"];
  for (const text of texts) assert.equal(convertEmoticons(text), text);
});
