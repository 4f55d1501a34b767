import assert from "node:assert/strict";
import test from "node:test";
import { random } from "../../../test/random";
import { outlineOf, parseTemplateLink } from "./template";

test("a link names its template and where it is", () => {
  for (const link of [
    "https://discord.new/hgM48",
    " discord.new/hgM48/ ",
    "https://ptb.discord.com/template/hgM48?x=1",
  ]) {
    assert.deepEqual(parseTemplateLink(link), { code: "hgM48", source: "discord" }, link);
  }
  for (const link of ["https://chat.example/template/hgM48", "hgM48", "https://notdiscord.com/template/hgM48#a"]) {
    assert.deepEqual(parseTemplateLink(link), { code: "hgM48" }, link);
  }
  for (const link of ["", "https://discord.gg/hgM48", "https://chat.example/template/../x", "two words"]) {
    assert.equal(parseTemplateLink(link), undefined, link);
  }
});

test("the outline has channels under their categories, and roles from the highest down", () => {
  const channels = [
    { id: 3, name: "second", type: 0, position: 1, parent_id: 1 },
    { id: 2, name: "first", type: 0, position: 0, parent_id: "1" },
    { id: 1, name: "Talk", type: 4, position: 0, parent_id: null },
    { id: 4, name: "loose", type: 2, position: 5, parent_id: null },
  ];
  const roles = [{ id: 0, name: "@everyone" }, { name: "Low" }, { name: "High" }];
  const outline = outlineOf({ serialized_source_guild: { name: "Club", channels, roles } });
  const names = (list: readonly { name: string }[] = []) => list.map(({ name }) => name).join(" ");
  assert.deepEqual(
    [outline?.name, names(outline?.channels), names(outline?.roles)],
    ["Club", "loose Talk first second", "High Low"],
  );
  assert.equal(outlineOf({ serialized_source_guild: { channels: Array(501).fill({}) } }), undefined);
  assert.equal(outlineOf({ guild: {}, messages: [] }), undefined);
});

test("any JSON gives an outline of texts and numbers, or none", () => {
  const below = random(39);
  const pick = <T>(list: readonly T[]) => list[below(list.length)] as T;
  const keys = ["id", "name", "type", "position", "parent_id", "color", "toString"];
  const any = (depth: number): unknown =>
    depth === 0 || below(10) < 3
      ? pick([null, true, 0, 1, 4, "", "1", "x".repeat(300), []])
      : Object.fromEntries(keys.filter(() => below(10) < 7).map((key) => [key, any(depth - 1)]));
  const list = () => (below(10) < 1 ? any(1) : Array.from({ length: pick([0, 1, 5]) }, () => any(pick([1, 2]))));
  let outlines = 0;
  for (let round = 0; round < 2000; round += 1) {
    const outline = outlineOf({
      name: any(1),
      description: any(1),
      serialized_source_guild: { channels: list(), roles: list() },
    });
    if (!outline) continue;
    outlines += 1;
    for (const { name } of [outline, ...outline.channels, ...outline.roles])
      assert.ok(typeof name === "string" && name.length <= 200);
    for (const { type } of outline.channels) assert.equal(typeof type, "number");
  }
  assert.ok(outlines > 1000);
});
