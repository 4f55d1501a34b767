import assert from "node:assert/strict";
import test from "node:test";
import { parseInviteCode } from "./invite-link";

test("an invitation is found in whatever was pasted", () => {
  assert.equal(parseInviteCode("https://chat.example.org/invite/k7x-Q2"), "k7x-Q2");
  assert.equal(parseInviteCode("come over: https://chat.example.org/invite/k7x. Bye!"), "k7x");
  assert.equal(parseInviteCode("chat.example.org/invite/k7x?from=mail"), "k7x");
  assert.equal(parseInviteCode("https://discord.gg/k7x"), "k7x");
  assert.equal(parseInviteCode("  k7x "), "k7x");
  for (const text of ["", "hello there", "https://example.org/"]) assert.equal(parseInviteCode(text), undefined, text);
});
