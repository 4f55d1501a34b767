import assert from "node:assert/strict";
import test from "node:test";
import { applySubstitution, expandBuiltIn, parseReaction } from "./built-in";

test("built-in commands make their message, and other text stays as it is", () => {
  for (const [typed, sent] of [
    ["/spoiler he dies", "||he dies||"],
    ["/spoiler\nwho dies:\n\n- he ", "||who dies:||\n\n||- he||"],
    ["/spoiler o\\", "||o\\ ||"],
    ["/spoiler a || b", "||a \\|\\| b||"],
    ["/spoiler", ""],
    ["/me waves", "_waves_"],
    ["/shrug", "¯\\_(ツ)_/¯"],
    ["/tableflip why", "why (╯°□°)╯︵ ┻━┻"],
    ["/meme", "/meme"],
    ["/me/photos", "/me/photos"],
    ["/constructor x", "/constructor x"],
    ["try /shrug", "try /shrug"],
    ["@silently", "@silently"],
  ] as const) {
    assert.deepEqual(expandBuiltIn(typed), { text: sent, silent: false });
  }
  assert.deepEqual(expandBuiltIn("@silent /me sleeps"), { text: "_sleeps_", silent: true });
});

test("a plus and one emoji is a reaction", () => {
  for (const emoji of ["👍", "👍🏽", "❤️", "🇩🇪", "👩‍🚀", "1️⃣"]) assert.equal(parseReaction(`+${emoji}`), emoji);
  assert.equal(parseReaction("+<a:hut:12>"), "hut:12");
  for (const text of ["+1", "+", "+👍👍", "+👍 yes", "👍", "+:unknown:"]) assert.equal(parseReaction(text), undefined);
});

test("s/old/new corrects the first place, as plain text", () => {
  assert.equal(applySubstitution("teh hut, teh rope", "s/teh/the"), "the hut, teh rope");
  assert.equal(applySubstitution("a.c costs 5", "s/5/$&5/"), "a.c costs $&5");
  assert.equal(applySubstitution("very very", "s/very /"), "very");
  for (const text of ["s/x/y", "s/a.c/x", "s//x", "s/he", "s/abc/"])
    assert.equal(applySubstitution("abc", text), undefined);
});

test("s/old/new leaves the ids of mentions and emoji alone", () => {
  assert.equal(applySubstitution("<@1586> <#25> <:hut:35> at 5", "s/5/6"), "<@1586> <#25> <:hut:35> at 6");
  assert.equal(applySubstitution("hello <@1586>", "s/5/6"), undefined);
  assert.equal(applySubstitution("hello <@1586>", "s/<@1586>/<@7>"), "hello <@7>");
});
