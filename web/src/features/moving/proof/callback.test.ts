import assert from "node:assert/strict";
import test from "node:test";
import { parseCallback } from "./callback";

const started = { state: "s1", guild: "7" };
const parse = (address: string) => parseCallback(new URL(address, "https://flux.example"), started);

test("a token counts only in the fragment, and with this tab's state", () => {
  assert.deepEqual(parse("/move#token_type=Bearer&access_token=a%2Bb&state=s1"), { token: "a+b", guild: "7" });
  for (const address of [
    "/move",
    "/move#access_token=a",
    "/move#access_token=a&state=s2",
    "/move?access_token=a&state=s1",
  ]) {
    assert.deepEqual(parse(address), { problem: "unknown", guild: "7" }, address);
  }
  assert.deepEqual(parseCallback({ hash: "#access_token=a&state=", search: "" }, undefined), { problem: "unknown" });
});

test("Discord's refusal is found in the query and in the fragment", () => {
  assert.deepEqual(parse("/move?error=access_denied"), { problem: "denied", guild: "7" });
  assert.deepEqual(parse("/move#error=access_denied&state=s1"), { problem: "denied", guild: "7" });
  assert.deepEqual(parse("/move#error=invalid_scope"), { problem: "refused", guild: "7" });
});
