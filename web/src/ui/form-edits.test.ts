import assert from "node:assert/strict";
import test from "node:test";
import { changedFields } from "./form-edits";

test("what was changed back needs no saving", () => {
  const saved = { name: "Club", icon: null as string | null, list: ["a", "b"] };
  assert.deepEqual(changedFields({ name: "Hut", icon: null }, saved), { name: "Hut" });
  assert.deepEqual(changedFields({ list: ["a", "b"] }, saved), {});
  assert.deepEqual(changedFields({ list: ["b", "a"], icon: "x" }, saved), { list: ["b", "a"], icon: "x" });
});
