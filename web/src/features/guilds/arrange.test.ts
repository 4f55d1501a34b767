import assert from "node:assert/strict";
import test from "node:test";
import { random } from "../../../test/random";
import { arrangeGuilds, entryKey } from "../../core/store/guild-folders";
import { drop, isFolder, type Rail, step, takeOut, unwrap, wrap } from "./arrange";

const guilds = [..."abcde"];
const rail = arrangeGuilds(guilds, [{ guild_ids: ["a"] }, { id: 7, guild_ids: ["b", "c"] }, { guild_ids: ["d", "e"] }]);
const show = (entries: Rail | undefined) =>
  entries?.map((entry) => (isFolder(entry) ? `[${entry.guild_ids.join("")}]` : entry.guild_ids)).join("");

test("dropping makes, fills and empties folders", () => {
  assert.equal(show(rail), "a[bc]de");
  assert.equal(show(drop(rail, "a", "within", "e")), "[bc]d[ea]");
  assert.equal(show(drop(rail, "e", "within", "folder 7")), "a[bce]d");
  assert.equal(show(drop(rail, "e", "before", "c")), "a[bec]d");
  assert.equal(show(drop(rail, "c", "before", "folder 7")), "ac[b]de");
  assert.equal(show(drop(rail, "folder 7", "within", "d")), "ad[bc]e");
  assert.equal(show(takeOut(takeOut(rail, "c"), "b")), "abcde");
  assert.equal(show(wrap(rail, "b")), "a[c][b]de");
  assert.equal(show(unwrap(rail, "folder 7")), "abcde");
});

test("a step passes a folder, and leaves one at its end", () => {
  assert.equal(show(step(rail, "a", 1)), "[bc]ade");
  assert.equal(show(step(rail, "b", 1)), "a[cb]de");
  assert.equal(show(step(rail, "b", -1)), "ab[c]de");
  assert.equal(show(step(rail, "folder 7", -1)), "[bc]ade");
  assert.equal(step(rail, "e", 1), undefined);
});

test("whatever the setting holds, each guild shows once", () => {
  for (const setting of [undefined, 3, "a", { a: 1 }, [null, 1, { guild_ids: "a" }, { id: 1, guild_ids: ["gone"] }]]) {
    assert.equal(show(arrangeGuilds(guilds, setting)), "abcde");
  }
  const twice = [
    { id: 1, guild_ids: ["a", "a"] },
    { id: "1", guild_ids: ["a", "b"] },
    { id: {}, guild_ids: ["c"] },
  ];
  assert.equal(show(arrangeGuilds(guilds, twice)), "de[a]bc");
});

test("no sequence of moves loses a guild, and each result is read back as it was saved", () => {
  const below = random(1);
  let now = rail;
  for (let turn = 0; turn < 2000; turn += 1) {
    const keys = [...guilds, ...now.map(entryKey)];
    const [key = "", other = ""] = [keys[below(keys.length)], keys[below(keys.length)]];
    const spot = (["before", "after", "within"] as const)[below(3)] ?? "after";
    const moves = [
      drop(now, key, spot, other),
      step(now, key, below(2) ? 1 : -1),
      wrap(now, guilds[below(5)] ?? ""),
      unwrap(now, key),
    ];
    now = moves[below(moves.length)] ?? now;
    assert.deepEqual(arrangeGuilds(guilds, JSON.parse(JSON.stringify(now))), now);
  }
});
