import assert from "node:assert/strict";
import test from "node:test";
import { loginFrom, userNameFrom } from "./name";

test("people type the name they have, and are found by one that the server takes", () => {
  const expected: Record<string, string> = {
    nia: "nia",
    "Nia Müller": "nia.muller",
    "  Jean-Luc  ": "jean.luc",
    "Łukasz Żółć": "lukasz.zolc",
    "Weiß & Co.": "weiss.co",
    snake_case: "snake_case",
    "O’Neill": "o.neill",
  };
  for (const [shown, name] of Object.entries(expected)) assert.equal(userNameFrom(shown, 0), name, shown);
  for (const shown of ["田中", "х", "🦊", "", "a"]) assert.equal(userNameFrom(shown, 0.5), "user550000", shown);
  assert.equal(userNameFrom("a".repeat(80), 0).length, 32);
});

test("a display name logs in as the username that was made of it", () => {
  const typed = ["Nia Müller", " @nia..m ", "nia+chat@mail.example", "田中"];
  assert.deepEqual(typed.map(loginFrom), ["nia.muller", "nia..m", "nia+chat@mail.example", "田中"]);
});
