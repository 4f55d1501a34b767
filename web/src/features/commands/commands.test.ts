import assert from "node:assert/strict";
import test from "node:test";
import { matchCommands, suggestCommands } from "./entries";
import { inputOfOption, optionsOf, validateInput } from "./inputs";
import { type Option, OptionType } from "./types";

test("a text finds commands by the start of a word, and a path finds none", () => {
  const command = (name: string, options: Option[] = []) => ({
    id: name,
    application_id: "1",
    version: "1",
    type: 1,
    name,
    options,
  });
  const commands = [command("dice", [{ type: 1, name: "roll" }]), command("rolls"), command("roll")];
  const found = (text: string) => matchCommands(commands, text).map(({ title, rest }) => `${title}|${rest}`);
  assert.deepEqual(found("/Roll"), ["roll|", "rolls|", "dice roll|"]);
  assert.deepEqual(found("/dice roll 2 Times"), ["dice roll|2 Times"]);
  assert.deepEqual(found("/roll/bin"), []);
});

test("a number is checked before it is sent as one", () => {
  const option = { type: OptionType.number, name: "n", min_value: 0, max_value: 2000 };
  const texts = ["0", "1.5", "1,5", "1,000", " ", "x", "-1", "2001"];
  assert.deepEqual(
    texts.filter((text) => !validateInput(inputOfOption(option), [text])),
    ["0", "1.5", "1,5"],
  );
  assert.deepEqual(optionsOf([option], new Map([["n", ["1,5"]]])), [{ name: "n", value: 1.5 }]);
});

test("built-in commands are offered beside the bots', and a whole name comes first", () => {
  const commands = ["meme", "shrug"].map((name) => ({ id: name, application_id: "1", version: "1", type: 1, name }));
  const found = (text: string) =>
    suggestCommands(commands, text).map((one) => ("command" in one ? "bot " : "") + one.title);
  assert.deepEqual(found("/me"), ["me", "bot meme"]);
  assert.deepEqual(found("/s"), ["bot shrug", "shrug", "spoiler"]);
  assert.deepEqual(found("/shrug"), ["bot shrug", "shrug"]);
  assert.deepEqual(found("/spoiler he dies"), []);
});
