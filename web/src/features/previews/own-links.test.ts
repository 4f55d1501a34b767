import assert from "node:assert/strict";
import test from "node:test";
import { ownLinks } from "./own-links";

const ownPath = (url: string) => (new URL(url).host === "chat.test" ? new URL(url).pathname : undefined);
const links = (text: string) => ownLinks(text.replaceAll("~", "https://chat.test"), ownPath);

test("invites and messages of this server get a card, each once", () => {
  assert.deepEqual(links("> **~/invite/abc** ~/invite/abc/\n- [this](~/channels/@me/1/2) ~/channels/3/4"), [
    { code: "abc" },
    { channel: "1", message: "2" },
  ]);
  assert.equal(links([1, 2, 3, 4, 5, 6].map((number) => `~/invite/${number}`).join(" ")).length, 5);
});

test("hidden links, other servers and other paths get none", () => {
  const hidden = "<~/invite/a> ||~/invite/b|| `~/invite/c` [d](<~/invite/d>)\n```\n~/invite/e\n```";
  assert.deepEqual(links(`${hidden} ~.other.test/invite/f ~/invite/..%2Fusers`), []);
});
