import assert from "node:assert/strict";
import test from "node:test";
import { codeFor, libraries } from "./code";

test("the command comes first", () => {
  assert.equal(codeFor(libraries[0], "https://a.example"), "flux bot run --server https://a.example -- python bot.py");
});

test("each library is led to this server in three lines at most", () => {
  for (const library of libraries.slice(1)) {
    const code = codeFor(library, "https://chat.example.org");
    assert.ok(code.split("\n").length <= 3);
    assert.ok(code.includes('"https://chat.example.org/api/v10"'), library);
  }
  assert.ok(codeFor("discord.py", "http://127.0.0.1:8080").includes('"ws://127.0.0.1:8080/"'));
  assert.ok(codeFor("discord.py", "https://chat.example.org").includes('"wss://chat.example.org/"'));
});
