import assert from "node:assert/strict";
import test from "node:test";
import { type Catalogue, compile, matchLanguage } from "./catalogue";

const en = {
  send: "Send",
  added: "{{name}} added {{other}}",
  seen: "Seen by {{names}}",
  votes_one: "{{count}} vote",
  votes_other: "{{count}} votes",
  status: { on: "On", off: "Off" },
};
const texts = (own: Catalogue, language: string) =>
  compile(en, own, language) as { send: string; status: object } & Record<
    "added" | "seen" | "votes",
    (values: unknown) => string
  >;

test("a count takes the plural form and the digits of its language", () => {
  const polish = {
    votes_one: "{{count}} głos",
    votes_few: "{{count}} głosy",
    votes_many: "{{count}} głosów",
    votes_other: "{{count}} głosu",
  };
  assert.deepEqual([1, 3, 5, 22].map(texts(polish, "pl").votes), ["1 głos", "3 głosy", "5 głosów", "22 głosy"]);
  assert.deepEqual([0, 2].map(texts({ votes_one: "{{count}} voix", votes_other: "{{count}} votes" }, "fr").votes), [
    "0 voix",
    "2 votes",
  ]);
  assert.equal(texts({ votes_other: "{{count}} Stimmen" }, "de").votes(1234), "1.234 Stimmen");
  assert.equal(texts({ votes_other: "{{count}}票" }, "ja").votes({ count: 1 }), "1票");
});

test("what a translation lacks or leaves empty is English, by English rules", () => {
  const { send, status, votes } = texts({ send: "", status: { on: "オン" }, votes_other: "" }, "ja");
  assert.deepEqual([send, status, votes(1)], ["Send", { on: "オン", off: "Off" }, "1 vote"]);
});

test("values go where the translation puts them, and stay text", () => {
  const { added, seen } = texts({ added: "{{other}} kam durch {{name}}", seen: "Gesehen von {{names}}" }, "de");
  assert.equal(added({ name: "$& {{other}}", other: "Lin" }), "Lin kam durch $& {{other}}");
  assert.equal(seen(["Ada", "Lin", "Cem"]), "Gesehen von Ada, Lin und Cem");
});

test("the browser's first known language counts, whatever its region", () => {
  const match = (...wanted: string[]) => matchLanguage(wanted, ["en", "es", "pt", "pt-BR", "fr-CA"]);
  assert.deepEqual(
    [match("est", "es-MX", "en"), match("pt-BR"), match("pt-PT"), match("fr"), match("fi")],
    ["es", "pt-BR", "pt", "fr-CA", undefined],
  );
});
