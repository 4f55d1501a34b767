import assert from "node:assert/strict";
import test from "node:test";
import { isPrivate, sameOverwrites, stateOf, withPrivacy, withState, withView } from "./overwrites";
import { Permission } from "./permissions";
import type { Overwrite } from "./types";

const empty: Overwrite = { id: "5", type: 0, allow: "0", deny: "0" };

test("each permission is allowed, forbidden or left to the roles", () => {
  const { sendMessages, viewChannel } = Permission;
  const denied = withState(withState(empty, sendMessages, "deny"), viewChannel, "allow");
  assert.deepEqual([stateOf(denied, sendMessages), stateOf(denied, viewChannel)], ["deny", "allow"]);
  const turned = withState(denied, sendMessages, "allow");
  assert.deepEqual([turned.allow, turned.deny], [String(sendMessages | viewChannel), "0"]);
  assert.deepEqual(withState(withState(turned, sendMessages, "follow"), viewChannel, "follow"), empty);
});

test("whoever closes a channel stays in it, and what else it says stays as well", () => {
  const list = [withState(empty, Permission.attachFiles, "deny")];
  const shut = withPrivacy(list, "1", "me", true);
  assert.ok(isPrivate(shut, "1"));
  assert.deepEqual(
    shut.map(({ id, type }) => [id, type]),
    [
      ["5", 0],
      ["1", 0],
      ["me", 1],
    ],
  );
  assert.equal(stateOf(shut[2] ?? empty, Permission.viewChannel), "allow");
  assert.ok(!isPrivate(withPrivacy(shut, "1", "me", false), "1"));
  assert.deepEqual(shut[0], list[0]);
});

test("being synced ignores order and empty overwrites, and nothing else", () => {
  const list = withPrivacy([], "1", "me", true);
  assert.ok(sameOverwrites(list, [empty, ...list].reverse()));
  assert.ok(!sameOverwrites(list, list.slice(1)));
  assert.ok(!sameOverwrites(list, withView(list, { id: "me", type: 1 }, "deny")));
});

test("taking access away keeps a role's other overrides", () => {
  for (const list of [[], [withState(empty, Permission.sendMessages, "deny")]]) {
    assert.deepEqual(withView(withView(list, empty, "allow"), empty, "follow"), list);
  }
});
